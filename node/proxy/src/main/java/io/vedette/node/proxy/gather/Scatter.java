package io.vedette.node.proxy.gather;

import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.replica.ShardReads;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.Carrier;
import io.vedette.node.proxy.upstream.queue.InternalRequester;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.WaitArguments;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Shard;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.ScanOptions;
import io.vedette.store.keyspace.table.ClusterCursor;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * Splits a command into one request per shard and chooses the {@link Gather} that merges the
 * replies. A write that is split this way is not atomic across shards.
 */
public final class Scatter {
  /** Commands on the whole keyspace, which are repeated if slots move while they run. */
  private static final Set<String> ALL_KEYS_COMMANDS =
      Set.of("keys", "dbsize", "randomkey", "flushall", "flushdb");

  /** The reply of a WAITAOF that no copy is known to have confirmed. */
  private static final byte[] NONE_DURABLE =
      "*2\r\n:0\r\n:0\r\n".getBytes(StandardCharsets.US_ASCII);

  private final ProxyCore core;

  public Scatter(ProxyCore core) {
    this.core = core;
  }

  /** Splits a multi-key command so that each shard gets its own keys. */
  public void spread(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    if ((batch.argumentCount(command) - spec.firstKey()) % spec.keyStep() != 0) {
      session.error(CommandErrors.wrongArity(spec));
      return;
    }
    Kind kind = spec.isWrite() ? Kind.WRITE : Kind.READ;
    PendingCommand place = session.begin(kind, batch.rawEnd(command) - batch.rawStart(command));
    spread(place, session, null, session.preface(), batch, command, spec);
  }

  /** Splits a read that has no position in the reply order yet. */
  public void spread(
      PendingCommand place,
      ProxySession session,
      byte[] preface,
      CommandBatch batch,
      int command,
      CommandSpec spec) {
    spread(place, session, null, preface, batch, command, spec);
  }

  /**
   * Splits a command or subrequest that was queued on an upstream connection, after its keys have
   * ceased to be on one shard.
   *
   * @param preface sent to each shard immediately before the command; null for nothing
   */
  public void spread(
      PendingCommand place,
      Carrier from,
      byte[] preface,
      CommandBatch batch,
      int command,
      CommandSpec spec) {
    spread(place, null, from, preface, batch, command, spec);
  }

  /**
   * Splits a new or rerouted command.
   *
   * @param session null for a rerouted command
   * @param from null for a new command
   */
  private void spread(
      PendingCommand place,
      ProxySession session,
      Carrier from,
      byte[] preface,
      CommandBatch batch,
      int command,
      CommandSpec spec) {
    int step = spec.keyStep();
    int keys = (batch.argumentCount(command) - spec.firstKey()) / step;
    short[] shardOfKey = new short[keys];
    int[] keysOfShard = new int[core.routing().shards()];
    for (int key = 0; key < keys; key++) {
      int at = spec.firstKey() + key * step;
      int shard =
          core.routing()
              .shardOf(batch.bytes(), batch.offset(command, at), batch.length(command, at));
      shardOfKey[key] = (short) shard;
      keysOfShard[shard]++;
    }
    int[] partOfShard = new int[keysOfShard.length];
    int parts = 0;
    for (int shard = 0; shard < keysOfShard.length; shard++) {
      partOfShard[shard] = keysOfShard[shard] > 0 ? parts++ : -1;
    }
    Kind kind = spec.isWrite() ? Kind.WRITE : Kind.READ;
    Gather gather = gatherOf(spec, place, parts, shardOfKey, partOfShard);
    if (spec.isWrite() && session != null && session.isAtomic()) {
      gather.reportPartialWrite();
    }
    for (int shard = 0; shard < keysOfShard.length; shard++) {
      if (keysOfShard[shard] > 0) {
        ReplyBuffer request = core.request();
        request.array(spec.firstKey() + keysOfShard[shard] * step);
        copy(request, batch, command, 0);
        for (int key = 0; key < keys; key++) {
          for (int i = 0; shardOfKey[key] == shard && i < step; i++) {
            copy(request, batch, command, spec.firstKey() + key * step + i);
          }
        }
        ShardState home = core.shard(shard);
        PendingCommand part = gather.part(partOfShard[shard], kind, place.request().db());
        ShardReads replica =
            from == null && session.reads() != null ? session.reads().select(home) : null;
        if (replica != null) {
          replica.add(part, request.bytes(), 0, request.size());
          continue;
        }
        UpstreamConnection upstream =
            from == null
                ? session.transaction.upstreamFor(home)
                : home.upstream(from.protocol(), from.policy());
        part.route().setMayBypass(from == null && session.mayBypass(spec));
        part.submit(upstream, preface, request.bytes(), 0, request.size());
      }
    }
  }

  private Gather gatherOf(
      CommandSpec spec, PendingCommand place, int parts, short[] shardOfKey, int[] partOfShard) {
    if (!spec.name().equals("mget")) {
      return byPolicy(spec, place, parts);
    }
    int[] partOfKey = new int[shardOfKey.length];
    for (int key = 0; key < partOfKey.length; key++) {
      partOfKey[key] = partOfShard[shardOfKey[key]];
    }
    return new Gathers.Interleaving(core, place, parts, partOfKey);
  }

  /** Chooses the merge strategy from the command's {@code response_policy} tip. */
  private Gather byPolicy(CommandSpec spec, PendingCommand place, int parts) {
    return switch (spec.responsePolicy()) {
      case "agg_sum" -> new Gathers.Sum(core, place, parts);
      case "agg_logical_and" -> new ScriptGathers.Everywhere(core, place, parts);
      case "one_succeeded" -> new ScriptGathers.OneOk(core, place, parts);
      default -> new Gathers.Any(core, place, parts);
    };
  }

  /**
   * Sends a command unchanged to every shard that its reply depends on.
   *
   * @param own the proxy's own reply, merged like that of a shard; null for none
   */
  public void all(
      ProxySession session, CommandBatch batch, int command, CommandSpec spec, byte[] own) {
    if (spec.name().equals("pubsub|numsub") || spec.name().equals("pubsub|shardnumsub")) {
      countSubscribers(session, batch, command, spec.name().equals("pubsub|shardnumsub"));
      return;
    }
    int shards = core.routing().shards();
    int parts = own == null ? shards : shards + 1;
    Kind kind = spec.isWrite() ? Kind.WRITE : Kind.READ;
    ReplyBuffer request = core.request(batch, command);
    if (ALL_KEYS_COMMANDS.contains(spec.name())) {
      PendingCommand place = session.begin(kind, request.size());
      scatterAllKeysCommand(session, place, spec, request.toByteArray());
      // The command may be repeated, and must neither see nor delete the client's later writes.
      session.pauseUntilAnswered();
      return;
    }
    byte[] bytes = shards > 1 ? request.toByteArray() : request.bytes();
    int size = request.size();
    PendingCommand place = session.begin(kind, size);
    Gather gather =
        switch (spec.name()) {
          case "acl|log" ->
              batch.argumentCount(command) > 2 && own[0] == '+'
                  ? new Gathers.Any(core, place, parts)
                  : new DiagnosticsGathers.Refusals(core, place, parts, batch, command);
          case "latency|reset" -> new Gathers.Sum(core, place, shards);
          case "pubsub|channels", "pubsub|shardchannels" ->
              new PubSubGathers.Union(core, place, shards);
          case "pubsub|numpat" -> new Gathers.Extreme(core, place, shards, Math::max);
          case "function|stats" -> new ScriptGathers.Running(core, place, shards);
          case "lastsave" -> new Gathers.Extreme(core, place, shards, Math::min);
          case "memory|stats" -> new MemoryStatsMerge(core, place, shards);
          case "slowlog|get", "commandlog|get" ->
              new DiagnosticsGathers.Slowest(core, place, shards, batch, command);
          case "hotkeys|get" -> new HotKeysMerge(core, place, shards);
          case "latency|doctor" -> new DiagnosticsGathers.Reports(core, place, shards);
          case "latency|latest" -> new DiagnosticsGathers.Events(core, place, shards);
          case "latency|histogram" -> new LatencyHistogramMerge(core, place, shards);
          case "latency|history" -> new DiagnosticsGathers.Samples(core, place, shards);
          default -> byPolicy(spec, place, shards);
        };
    if (isScriptControlCommand(spec)) {
      sendOnDedicatedConnections(gather, session.protocol(), request.toByteArray());
      return;
    }
    for (int shard = 0; shard < shards; shard++) {
      UpstreamConnection upstream = session.transaction.upstreamFor(core.shard(shard));
      gather.part(shard, kind, session.db()).submit(upstream, bytes, 0, size);
    }
    if (own != null) {
      gather.onPart(shards, own, 0, own.length);
    }
  }

  /** Whether the command is a FLUSHALL or FLUSHDB without a syntax error. */
  public static boolean isFlush(CommandSpec spec, CommandBatch batch, int command) {
    int count = batch.argumentCount(command);
    return spec.name().startsWith("flush")
        && (count == 1
            || count == 2 && CommandErrors.text(batch, command, 1, 6).matches("(?i)a?sync"));
  }

  /** Sends a command on the whole keyspace to every shard, and answers {@code place}. */
  public void scatterAllKeysCommand(
      ProxySession session, PendingCommand place, CommandSpec spec, byte[] request) {
    int shards = core.routing().shards();
    Gather gather =
        switch (spec.name()) {
          case "keys" -> new Gathers.Concatenation(core, place, shards);
          case "randomkey" -> new Gathers.Choice(core, place, shards, core.randomBelow(shards));
          default -> byPolicy(spec, place, shards);
        };
    gather.setRestartAction(() -> scatterAllKeysCommand(session, place, spec, request));
    Kind kind = spec.isWrite() ? Kind.WRITE : Kind.READ;
    for (int shard = 0; shard < shards; shard++) {
      UpstreamConnection upstream = session.transaction.upstreamFor(core.shard(shard));
      gather.part(shard, kind, place.request().db()).submit(upstream, request, 0, request.length);
    }
  }

  /** Whether a command for all shards inspects or kills a running script. */
  public static boolean isScriptControlCommand(CommandSpec spec) {
    return spec.has(CommandFlag.ALLOW_BUSY);
  }

  /**
   * Sends the request to each shard on a dedicated connection, because a running script blocks the
   * shared one.
   */
  private void sendOnDedicatedConnections(Gather gather, int protocol, byte[] request) {
    List<Shard> shards = core.routing().topology().shards();
    for (int i = 0; i < shards.size(); i++) {
      int part = i;
      core.shard(i)
          .ask(
              shards.get(i).masterCopy().endpoint(),
              protocol,
              request,
              reply -> gather.onPart(part, reply, 0, reply.length));
    }
  }

  private void countSubscribers(
      ProxySession session, CommandBatch batch, int command, boolean isSharded) {
    int channels = batch.argumentCount(command) - 2;
    int[] shardResolver = new int[channels];
    byte[][] names = new byte[channels][];
    for (int i = 0; i < channels; i++) {
      int offset = batch.offset(command, i + 2);
      int length = batch.length(command, i + 2);
      shardResolver[i] =
          isSharded
              ? core.routing().shardOf(batch.bytes(), offset, length)
              : core.routing().shardOfChannel(batch.bytes(), offset, length);
      names[i] = Arrays.copyOfRange(batch.bytes(), offset, offset + length);
    }
    int[] owners = Arrays.stream(shardResolver).distinct().toArray();
    if (owners.length == 0) {
      ReplyBuffer empty = core.scratch();
      empty.array(0);
      session.output.reply(empty);
      return;
    }
    PendingCommand place = session.begin(Kind.READ, batch.commandBytes(command));
    Gather gather =
        new PubSubGathers.CountsByOwner(core, place, owners.length, shardResolver, names);
    for (int shard : owners) {
      add(
          session,
          gather.part(shard, Kind.READ, session.db()),
          shard,
          core.request(batch, command));
    }
  }

  /** Handles SCAN, which visits the shards one after another. */
  public void scan(ProxySession session, CommandBatch batch, int command) {
    long cursor;
    try {
      cursor = ScanOptions.cursor(CommandErrors.text(batch, command, 1, batch.length(command, 1)));
    } catch (CommandError e) {
      session.error(e.getMessage());
      return;
    }
    int counter = ClusterCursor.migrationCounter(core.routing().topology());
    if (ClusterCursor.isOutdated(cursor, counter)) {
      cursor = 0;
    }
    // A made-up cursor may go to any shard, which also validates the options.
    int shard = ClusterCursor.shard(cursor) % core.routing().shards();
    List<byte[]> arguments = new ArrayList<>();
    for (int i = 0; i < batch.argumentCount(command); i++) {
      arguments.add(batch.copy(command, i, Integer.MAX_VALUE));
    }
    PendingCommand place = session.begin(Kind.READ, batch.commandBytes(command));
    boolean mayContinue = shard + 1 < core.routing().shards();
    new ScanStep(core, session, place, arguments, shard, counter)
        .request(ClusterCursor.inShard(cursor));
    if (mayContinue) {
      session.pauseUntilAnswered();
    }
  }

  /** Pauses a client until the shards have applied its cross-shard writes. */
  public void awaitAppliedCommits(ProxySession session) {
    session.crossShard.requireAppliedCommits();
    PendingCommand place = session.begin(Kind.READ, 0);
    place.slot().setMuted(true);
    probeUnapplied(session, place);
    session.crossShard.clearUnapplied();
  }

  /**
   * Answers {@code place} when the shards have applied the client's cross-shard writes. A shard
   * answers DBSIZE only when none of its transactions is prepared.
   */
  private void probeUnapplied(ProxySession session, PendingCommand place) {
    Set<String> names = session.crossShard.unapplied();
    List<ShardState> shards =
        names.stream().flatMap(name -> core.shards().named(name).stream()).toList();
    List<ShardState> asked = shards.isEmpty() ? List.of(core.shard(0)) : shards;
    byte[] request = CommandText.of("DBSIZE");
    Gather gather = new Gathers.Any(core, place, asked.size());
    for (int i = 0; i < asked.size(); i++) {
      ShardState shard = asked.get(i);
      PendingCommand part = gather.part(i, Kind.READ, 0);
      part.replyTo((index, reply, from, to) -> {
        if (reply[from] == '-') {
          // WAIT must not count replicas for a write that the shard may not have.
          gather.client().written().inherit(shard, true);
        }
        gather.onPart(index, reply, from, to);
      });
      part.submit(session.sharedUpstream(shard), request, 0, request.length);
    }
  }

  /**
   * Handles WAIT and WAITAOF. The client's next commands wait too, because they may rely on the
   * confirmation.
   */
  public void await(ProxySession session, CommandBatch batch, int command, CommandSpec spec) {
    boolean durable = spec.name().equals("waitaof");
    long[] number = new long[batch.argumentCount(command) - 1];
    for (int i = 0; i < number.length; i++) {
      int offset = batch.offset(command, i + 1);
      int length = batch.length(command, i + 1);
      boolean isNumber = Decimal.isLong(batch.bytes(), offset, length);
      number[i] = isNumber ? Decimal.parse(batch.bytes(), offset, length) : 0;
      Refusal refusal = WaitArguments.refusal(i, number.length, isNumber, number[i], core.nowMs());
      if (refusal != null) {
        session.error(refusal.reply());
        return;
      }
    }
    long replicas = Math.min(number[number.length - 2], Integer.MAX_VALUE);
    number[number.length - 2] = replicas;
    PendingCommand place = session.begin(Kind.READ, 0);
    if (session.crossShard.hasUnapplied()) {
      awaitAfterCommits(session, place, durable, number);
    } else {
      await(session, place, durable, number, core.nowMs());
    }
    session.pauseUntilAnswered();
  }

  /**
   * Sends the wait once the shards have applied the client's cross-shard writes. After a timeout or
   * an error, it counts no copies, and the client's next wait checks the shards again.
   */
  private void awaitAfterCommits(
      ProxySession session, PendingCommand place, boolean durable, long[] number) {
    long sinceMs = core.nowMs();
    long limitMs = number[number.length - 1];
    boolean[] hasGivenUp = {false};
    Runnable giveUp =
        () -> {
          hasGivenUp[0] = true;
          place.answer(durable ? NONE_DURABLE : UpstreamWaits.NONE);
        };
    Runnable cancelTimer = limitMs == 0 ? () -> {} : core.after(limitMs, giveUp);
    // The probe can outlast the wait, and the client's next commands must not queue behind it.
    PendingCommand probe =
        core.pool()
            .take(
                new InternalRequester(core, session.protocol(), new UnconfirmedWrites(), session),
                Kind.READ);
    probe.replyTo((_, reply, from, _) -> {
      if (reply[from] != '-') {
        session.crossShard.clearUnapplied();
      }
      if (hasGivenUp[0]) {
        return;
      }
      cancelTimer.run();
      if (session.crossShard.hasUnapplied()) {
        giveUp.run();
      } else {
        awaitRemaining(session, place, durable, number, sinceMs);
      }
    });
    probeUnapplied(session, probe);
  }

  /** Sends the wait with the part of its timeout that is left. */
  private void awaitRemaining(
      ProxySession session, PendingCommand place, boolean durable, long[] number, long sinceMs) {
    long[] rest = number.clone();
    long limitMs = number[number.length - 1];
    rest[number.length - 1] = limitMs == 0 ? 0 : Math.max(1, limitMs - (core.nowMs() - sinceMs));
    await(session, place, durable, rest, core.nowMs());
  }

  /**
   * Sends the wait to the shards that have the client's writes.
   *
   * @param number the arguments: the copy counts, then the timeout in milliseconds (0 for none)
   * @param sinceMs when the client sent the command
   */
  private void await(
      ProxySession session, PendingCommand place, boolean durable, long[] number, long sinceMs) {
    long replicas = number[number.length - 2];
    // If the client has not written, ask every shard for its replica count.
    List<ShardState> asked = new ArrayList<>();
    boolean wroteNothing = session.written().count() == 0;
    for (int shard = 0; shard < core.routing().shards(); shard++) {
      if (wroteNothing || session.written().wroteTo(core.shard(shard))) {
        asked.add(core.shard(shard));
      }
    }
    ShardState[] shards = asked.toArray(ShardState[]::new);
    Gather gather =
        durable
            ? new Gathers.LeastDurable(core, place, number[0], replicas, shards)
            : new Gathers.Least(core, place, replicas, shards);
    gather.setRestartAction(() -> awaitRemaining(session, place, durable, number, sinceMs));
    for (int i = 0; i < shards.length; i++) {
      PendingCommand part = gather.part(i, Kind.WAIT, session.db());
      if (session.written().hasLost(shards[i]) && !shards[i].isHandingOver()) {
        part.answer(UpstreamWaits.NONE);
      } else {
        part.setWaitId(core.nextWaitId());
        part.markWaitForReplicas();
        ReplyBuffer request = core.request();
        request.array(3 + number.length);
        request.bulk(ProxyCommands.VEDETTE);
        request.bulk(durable ? ProxyCommands.WAITAOF : ProxyCommands.WAIT);
        request.bulkLong(part.waitId());
        for (long argument : number) {
          request.bulkLong(argument);
        }
        add(session, part, shards[i].index(), request);
      }
    }
  }

  private void add(ProxySession session, PendingCommand part, int shard, ReplyBuffer request) {
    UpstreamConnection upstream = session.transaction.upstreamFor(core.shard(shard));
    part.submit(upstream, request.bytes(), 0, request.size());
  }

  private static void copy(ReplyBuffer to, CommandBatch batch, int command, int argument) {
    to.bulk(batch.bytes(), batch.offset(command, argument), batch.length(command, argument));
  }
}
