package io.vedette.cluster.view;

import static io.vedette.runtime.MonotonicClock.nowMs;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Stream;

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
    Map<String, Reply> before = sentinels.topology();
    // A sentinel that has restarted does not know a lost node without copies.
    for (int i = 1; i < sentinels.count() && !isKnown(node, before); i++) {
      sentinels.rotate();
      before = sentinels.topology();
    }
    isLost = !isAlive(node, before);
    controlPort =
        liveEntry(node, before).map(it -> it.get("control")).map(it -> Address.parse(it.text()));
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
    if (sentinels.request("SENTINEL", "STAY", node) instanceof Reply.Failure failure) {
      throw new ClusterException(failure.refusal().reason());
    }
  }

  /** Waits until the node has no copies and its process has exited. */
  public void await(String node) {
    long startMs = nowMs();
    long movedMs = startMs;
    long polledMs = startMs - SYNC_POLL_MS;
    List<String> lastReported = List.of();
    while (true) {
      Map<String, Reply> topology = sentinels.topology();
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
  private boolean pollReplicas(Map<String, Reply> topology) {
    boolean hasAdvanced = false;
    for (Reply shard : topology.getOrDefault("shards", new Reply.Nil()).items()) {
      for (Reply replica : shard.fields().get("replicas").items()) {
        Map<String, Reply> copy = replica.fields();
        if (isAlive(copy.get("node").text(), topology)) {
          Address address =
              new Address(copy.get("ip").text(), Integer.parseInt(copy.get("port").text()));
          hasAdvanced |= copies.update(address, new Reply.Number(1).equals(copy.get("voter")));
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

  private static List<String> shardsOn(String node, Map<String, Reply> topology) {
    List<String> shards = new ArrayList<>();
    for (Reply lastReported : topology.getOrDefault("shards", new Reply.Nil()).items()) {
      Map<String, Reply> shard = lastReported.fields();
      boolean isLocal =
          Stream.concat(Stream.of(shard.get("master")), shard.get("replicas").items().stream())
              .anyMatch(copy -> copy.fields().get("node").text().equals(node));
      if (isLocal) {
        shards.add(shard.get("name").text());
      }
    }
    return shards;
  }

  private static boolean isKnown(String node, Map<String, Reply> topology) {
    return entries(node, topology).findAny().isPresent() || !shardsOn(node, topology).isEmpty();
  }

  private static boolean isAlive(String node, Map<String, Reply> topology) {
    return liveEntry(node, topology).isPresent();
  }

  private static Optional<Map<String, Reply>> liveEntry(String node, Map<String, Reply> topology) {
    return entries(node, topology)
        .filter(it -> it.get("alive").equals(new Reply.Number(1)))
        .findAny();
  }

  private static Stream<Map<String, Reply>> entries(String node, Map<String, Reply> topology) {
    return topology.getOrDefault("processes", new Reply.Nil()).items().stream()
        .map(Reply::fields)
        .filter(process -> process.get("role").is("node") && process.get("name").is(node));
  }

  private static boolean isExiting(String node, Map<String, Reply> topology) {
    return topology.getOrDefault("members", new Reply.Nil()).items().stream()
        .map(Reply::fields)
        .filter(member -> member.get("name").is(node) && member.get("membership").is("left"))
        .anyMatch(member -> Long.parseLong(member.get("membership-ms").text()) < EXIT_GRACE_MS);
  }
}
