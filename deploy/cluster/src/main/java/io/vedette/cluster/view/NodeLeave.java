package io.vedette.cluster.view;

import static io.vedette.runtime.MonotonicClock.nowMs;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.status.ClusterDocument.CopyEntry;
import io.vedette.protocol.status.ClusterDocument.ProcessEntry;
import io.vedette.protocol.status.ClusterDocument.ShardEntry;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Removes a node from its database: its shard copies move to other nodes, then its process exits.
 * Blocking and not thread-safe.
 */
public final class NodeLeave {
  private static final int POLL_MS = 100;
  private static final int SYNC_POLL_MS = 5_000;
  private static final int PROBE_TIMEOUT_MS = 1_000;

  /** A process announces its shutdown shortly before it exits and releases its ports. */
  private static final int EXIT_GRACE_MS = 3_000;

  private final SentinelCaller sentinels;
  private final Timeout timeout;
  private final Consumer<String> progress;
  private final CopyProgress copies;

  /** Whether the node was unreachable when it was asked to leave. */
  private boolean isLost;

  /** The control port of the running node; empty once it has closed. */
  private Optional<Address> controlPort = Optional.empty();

  public NodeLeave(ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this.sentinels = new SentinelCaller(inventory, timeout, progress);
    this.timeout = timeout;
    this.progress = progress;
    this.copies = new CopyProgress(copy -> CopyProgress.info(copy, inventory.access()));
  }

  /** Requests the removal. Throws if it is rejected. */
  public void begin(String node) {
    ClusterDocument before = sentinels.topology();
    // A sentinel that has restarted does not know a lost node without copies.
    for (int i = 1; i < sentinels.count() && !isKnown(node, before); i++) {
      sentinels.rotate();
      before = sentinels.topology();
    }
    isLost = !isAlive(node, before);
    controlPort = liveEntry(node, before).map(it -> Address.parse(it.control()));
    Reply reply = sentinels.request("SENTINEL", "LEAVE", node);
    // The request may have taken effect at a sentinel whose reply was lost.
    if (reply instanceof Reply.Failure failure
        && (!isKnown(node, before) || isKnown(node, sentinels.topology()))) {
      throw new ClusterException(failure.refusal().reason());
    }
  }

  /** Whether the node was unreachable when {@link #begin} requested its removal. */
  public boolean isLost() {
    return isLost;
  }

  /** Cancels the removal. The node keeps its remaining copies. */
  public void cancel(String node) {
    SentinelCaller.check(sentinels.request("SENTINEL", "STAY", node));
  }

  /** Waits until the node has no copies and its process has exited. */
  public void await(String node) {
    long startMs = nowMs();
    long movedMs = startMs;
    long polledMs = startMs - SYNC_POLL_MS;
    List<String> lastReported = List.of();
    while (true) {
      ClusterDocument topology = sentinels.topology();
      List<String> left = shardsOn(node, topology);
      boolean isThere = isLost ? isKnown(node, topology) : isAlive(node, topology);
      boolean isRemoved = left.isEmpty() && !isThere;
      if (isRemoved) {
        // The sentinels report a stalled process like one that has exited.
        controlPort = controlPort.filter(NodeLeave::isOpen);
      }
      if (isRemoved && controlPort.isEmpty() && !isExiting(node, topology)) {
        if (isLost) {
          // The lost node's incarnation may be unknown. Cancel, so that a new node can use its
          // name. A refusal means that the request is cancelled already.
          sentinels.call("SENTINEL", "STAY", node);
        }
        return;
      }
      if (!left.equals(lastReported)) {
        progress.accept(
            left.isEmpty()
                ? node + " has no shard copies left and is stopping"
                : "waiting until other nodes replace " + node + " in " + String.join(", ", left));
        lastReported = left;
        movedMs = nowMs();
      }
      if (nowMs() - polledMs >= SYNC_POLL_MS) {
        if (pollReplicas(topology)) {
          movedMs = nowMs();
        }
        polledMs = nowMs();
      }
      if (timeout.hasExpired(nowMs() - startMs, nowMs() - movedMs)) {
        throw new ClusterException(
            node
                + (left.isEmpty()
                    ? " has no shard copies left, but its process is still running"
                    : " still has copies of "
                        + String.join(", ", left)
                        + " because other nodes are not ready to take them; run 'vedette"
                        + " status' for details"));
      }
      PollSleep.ms(POLL_MS);
    }
  }

  /** Returns whether the replicas on the running nodes have advanced since the last call. */
  private boolean pollReplicas(ClusterDocument topology) {
    boolean hasAdvanced = false;
    for (ShardEntry shard : topology.shards()) {
      for (CopyEntry copy : shard.replicas()) {
        if (isAlive(copy.node(), topology)) {
          hasAdvanced |= copies.update(SentinelReport.addressOf(copy), copy.isVoter());
        }
      }
    }
    return hasAdvanced;
  }

  /**
   * Returns whether a process holds a connection to this port open, as a stalled one does. A port
   * that this host cannot reach counts as closed.
   */
  private static boolean isOpen(Address port) {
    try (Socket socket = new Socket()) {
      socket.connect(new InetSocketAddress(port.host(), port.port()), PROBE_TIMEOUT_MS);
      socket.setSoTimeout(PROBE_TIMEOUT_MS);
      try {
        return socket.getInputStream().read() >= 0;
      } catch (SocketTimeoutException _) {
        return true;
      }
    } catch (IOException _) {
      return false;
    }
  }

  private static List<String> shardsOn(String node, ClusterDocument topology) {
    return topology.shards().stream()
        .filter(shard -> shard.copies().anyMatch(copy -> copy.node().equals(node)))
        .map(ShardEntry::name)
        .toList();
  }

  private static boolean isKnown(String node, ClusterDocument topology) {
    return topology.processes("node", node).findAny().isPresent()
        || !shardsOn(node, topology).isEmpty();
  }

  private static boolean isAlive(String node, ClusterDocument topology) {
    return liveEntry(node, topology).isPresent();
  }

  private static Optional<ProcessEntry> liveEntry(String node, ClusterDocument topology) {
    return topology.processes("node", node).filter(ProcessEntry::isAlive).findAny();
  }

  private static boolean isExiting(String node, ClusterDocument topology) {
    return topology.members().stream()
        .filter(member -> member.name().equals(node) && member.membership().equals("left"))
        .anyMatch(member -> member.membershipMs() < EXIT_GRACE_MS);
  }
}
