package io.vedette.node.subsystem.once;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.engine.execution.ReplyRecorder;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.command.Session;
import io.vedette.store.reply.NumberedCommands;
import io.vedette.store.reply.RecordedReply;
import io.vedette.store.reply.ReplyTable;
import io.vedette.store.reply.WriteSequence;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Implements {@link ProxyCommands#RESUME} and {@link ProxyCommands#NUMBER}, and expires the write
 * sequences that no proxy uses.
 */
public final class ExactlyOnceSubsystem implements Subsystem {
  private static final String METRICS =
      """
      exactly_once_sequences vedette_exactly_once_sequences 1 Proxy connections whose replies are recorded
      exactly_once_memory vedette_exactly_once_memory_bytes 1 Memory of recorded replies
      exactly_once_evictions vedette_exactly_once_evictions_total 1 Recorded replies dropped before the proxy had them
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  /** How long a master keeps a write sequence that no proxy connection uses. */
  static final long EXPIRY_MS = 120_000;

  static final int MAX_SEQUENCES = 10_000;
  private static final long SWEEP_MS = 10_000;

  /** The latest use of a sequence on this copy. */
  private static final class Use {
    /** The numbering of the proxy's commands; null until VEDETTE RESUME reaches this copy. */
    NumberedCommands commands;

    /** Null if the socket is closed. */
    Session connection;

    /**
     * The newest command number at the last sweep. It detects activity in a sequence that belongs
     * to another shard's coordinator and therefore has no connection here.
     */
    long newestNumber;

    long idleMs;
  }

  private final ShardCopyContext copy;
  private final ReplyTable table;
  private final ReplyRecorder recorder;
  private final InternalCommands internal;
  private final Map<Long, Use> uses = new HashMap<>();
  private long sweptAtMs;

  public ExactlyOnceSubsystem(ShardCopyContext copy, InternalCommands internal) {
    this.copy = copy;
    this.table = copy.keyspace().replies();
    this.recorder = internal.replyRecorder();
    this.internal = internal;
    copy.commands().register("vedette|resume", this::resume);
    copy.commands().register("vedette|number", this::number);
    copy.clients().onLeave(this::release);
  }

  private void resume(Execution x) {
    x.requireUnlimitedUser();
    ProxySocket proxy = x.requireProxy();
    long id = x.integer(2);
    long generation = x.integer(3);
    long previous = x.integer(4);
    WriteSequence known = table.get(id);
    if (known != null && known.generation() >= generation) {
      throw new CommandError("ERR a later connection has resumed this write sequence");
    }
    // On a full disk, new sequences would use up the reserve. Retries of an unconfirmed attempt
    // would do so too, and would delay the proxy's reads.
    Refusal diskRefusal = copy.state().diskRefusal();
    if (diskRefusal != null && (known == null || known.generation() > previous)) {
      throw new CommandError(diskRefusal);
    }
    if (known == null && table.ids().size() >= MAX_SEQUENCES) {
      throw new CommandError("ERR this shard already has " + MAX_SEQUENCES + " write sequences");
    }
    Use use = uses.computeIfAbsent(id, _ -> new Use());
    fence(use, x.session());
    release(x.session());
    use.commands = new NumberedCommands(id);
    use.connection = x.session();
    use.idleMs = 0;
    proxy.numberedCommands(use.commands);
    describe(recorder.resume(id, generation, previous), x.reply());
  }

  private static void fence(Use use, Session successor) {
    if (use.commands != null) {
      use.commands.fence();
    }
    Session old = use.connection;
    use.connection = null;
    if (old != null && old != successor) {
      // Closing also discards the commands already received on the old socket.
      old.closeAfterReply(true);
      old.socket().abort();
    }
  }

  private static void describe(WriteSequence sequence, ReplyBuffer out) {
    List<RecordedReply> replies = sequence.replies();
    out.array(2 + 2 * replies.size());
    out.bulkLong(sequence.completeSince());
    out.bulkLong(sequence.evictedNumber());
    for (RecordedReply reply : replies) {
      out.bulkLong(reply.number());
      out.bulk(reply.reply());
    }
  }

  /**
   * Handles {@code VEDETTE NUMBER}, relying on the permission check in {@link #resume}. The proxy
   * does not read this reply, so refusing a user who has since lost permissions would leave
   * numbered writes unrecorded.
   */
  private void number(Execution x) {
    NumberedCommands commands = x.session().numberedCommands();
    if (commands == null) {
      throw new CommandError("ERR no write sequence on this connection");
    }
    commands.expect(x.integer(2), x.integer(3), x.copy(4));
    table.acknowledge(commands.sequenceId(), commands.acknowledged());
    x.reply().ok();
  }

  /** Detaches a connection from its write sequence, so that the sequence can expire. */
  private void release(Session session) {
    NumberedCommands commands = session.numberedCommands();
    Use use = commands == null ? null : uses.get(commands.sequenceId());
    if (use != null && use.connection == session) {
      use.connection = null;
    }
  }

  /**
   * Expires idle write sequences. Idle time is counted in sweeps, so that a pause of this process
   * expires nothing.
   */
  @Override
  public void tick() {
    long nowMs = copy.clock().monotonicMs();
    if (nowMs - sweptAtMs < SWEEP_MS) {
      return;
    }
    sweptAtMs = nowMs;
    if (internal.mayWrite()) {
      for (long id : List.copyOf(table.ids())) {
        Use use = uses.computeIfAbsent(id, _ -> new Use());
        long newestNumber = table.get(id).newestNumber();
        boolean isIdle = use.connection == null && use.newestNumber == newestNumber;
        use.idleMs = isIdle ? use.idleMs + SWEEP_MS : 0;
        use.newestNumber = newestNumber;
        if (use.idleMs > EXPIRY_MS) {
          recorder.expire(id);
          fence(use, null);
        }
      }
    }
    uses.entrySet()
        .removeIf(use -> use.getValue().connection == null && table.get(use.getKey()) == null);
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.CLUSTER) {
      out.count("exactly_once_sequences", table.ids().size())
          .count("exactly_once_memory", table.memoryBytes())
          .count("exactly_once_evictions", table.evictions());
    }
  }
}
