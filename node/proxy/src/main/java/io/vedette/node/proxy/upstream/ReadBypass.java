package io.vedette.node.proxy.upstream;

import io.vedette.node.proxy.upstream.queue.CommandQueue;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Moves reads away from a shared connection on which the master holds a reply. They go to a second
 * connection, on which the master refuses a read instead of holding its reply. A probe comes first:
 * if that is delayed too, the master is busy, and repeating the reads would only add to its work.
 */
final class ReadBypass {
  /**
   * The silence after which a connection counts as delayed. A healthy confirmation is much faster.
   */
  static final long DELAY_MS = 25;

  /** Looking for reads takes time in proportion to the waiting commands. */
  private static final long CHECK_INTERVAL_MS = 2;

  /** The pause after an error. */
  private static final long REFUSED_PAUSE_MS = 1_000;

  private static final byte[] PROBE = CommandText.of(ProxyCommands.VEDETTE, ProxyCommands.NO_WAIT);

  private final UpstreamContext core;
  private final UpstreamConnection shared;

  /** Null until it is first needed. */
  private UpstreamConnection bypass;

  private long nextCheckMs = Long.MIN_VALUE;

  ReadBypass(UpstreamContext core, UpstreamConnection shared) {
    this.core = core;
    this.shared = shared;
  }

  void probeIfDelayed() {
    if (!shared.isDelayed()
        || core.nowMs() < nextCheckMs
        || bypass != null && !bypass.pipeline().isEmpty()) {
      return;
    }
    nextCheckMs = core.nowMs() + CHECK_INTERVAL_MS;
    if (!delayedReaders().isEmpty()) {
      bypass = bypass == null ? shared.shard().openBypass(shared) : bypass;
      bypass
          .pipeline()
          .addOwn(Kind.PROBE, PROBE)
          .replyTo((_, reply, from, _) -> onProbeReply(reply[from] == '+'));
    }
  }

  private Set<CommandQueue> delayedReaders() {
    List<PendingCommand> commands = shared.pipeline().commands();
    // A client that is alone on the connection waits for its own reads.
    if (commands.stream().allMatch(command -> command.client() == commands.getFirst().client())) {
      return Set.of();
    }
    return commands.stream()
        .filter(command -> command.route().mayBypass())
        .map(PendingCommand::queue)
        .distinct()
        .filter(queue -> queue.mayBypass(shared))
        .collect(Collectors.toSet());
  }

  private void onProbeReply(boolean isAccepted) {
    if (!isAccepted) {
      nextCheckMs = core.nowMs() + REFUSED_PAUSE_MS;
    } else if (shared.isDelayed() && !bypass.isParking()) {
      Set<CommandQueue> readers = delayedReaders();
      shared
          .pipeline()
          .withdraw(0, command -> !command.isOwn() && readers.contains(command.queue()))
          .forEach(read -> read.queue().divert(read, bypass));
    }
  }
}
