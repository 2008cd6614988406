package io.vedette.tests.simulation.invariant;
import java.nio.charset.StandardCharsets;
import io.vedette.tests.simulation.world.Scheduler;
import java.util.function.BooleanSupplier;
import io.vedette.tests.simulation.server.SimCluster;
import java.util.List;
import java.util.function.Consumer;
import io.vedette.tests.simulation.server.CopyInspector;
import java.util.Map;
import java.util.HashMap;
import io.vedette.protocol.topology.Shard;
import io.vedette.client.Reply;
import io.vedette.tests.simulation.workload.SimWorkload;
import io.vedette.tests.simulation.server.SimNode;
import java.util.LinkedHashMap;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.workload.SimRespConnection;
import java.util.Set;
import io.vedette.tests.simulation.world.ProtocolEvent;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

/**
 * Appends to lists and reads their lengths with single commands. Each reply must include the
 * earlier ones, and every copy that could be elected must have what any client has seen.
 */
public final class AcknowledgedAppends implements SimWorkload {
  private static final int KEYS = 5;
  private static final int MAX_PAUSE_US = 80_000;

  /** How long a direct client stays with a master that does not serve it. */
  private static final int RECONNECT_MS = 2_000;

  /** What the clients know about a list. */
  private static final class Known {
    private int length;
    private int lastIndex = -1;
    private String lastValue;
  }

  private final SimCluster cluster;
  private final SimProcess clients;
  private final Scheduler scheduler;
  private final BooleanSupplier isPromised;
  private final Map<String, Known> lists = new LinkedHashMap<>();
  private int lastValue;
  private boolean isStopped;

  /**
   * @param isPromised whether the policy promises linearizability under the faults so far
   */
  public AcknowledgedAppends(SimCluster cluster, SimProcess clients, BooleanSupplier isPromised) {
    this.cluster = cluster;
    this.clients = clients;
    this.isPromised = isPromised;
    scheduler = clients.scheduler();
    SimWorkload.keyNames("acknowledged", KEYS, scheduler.random()).forEach(key -> lists.put(key, new Known()));
  }

  @Override
  public List<String> keys() { return List.copyOf(lists.keySet()); }

  @Override
  public void start(SimRespConnection connection, Runnable done) {
    send(connection, scheduler.pick(keys()), scheduler.random().nextInt(3) > 0, _ -> done.run());
  }

  /** Starts clients that connect to a master itself, and stay with it after it is replaced. */
  public void startDirectClients() {
    for (String key : scheduler.pick(keys(), 2)) {
      new DirectClient(key, true, RECONNECT_MS).next();
      new DirectClient(key, false, RECONNECT_MS).next();
      // This one finds the next master at once, so that the old one's data becomes stale.
      new DirectClient(key, true, 0).next();
    }
  }

  public void stopDirectClients() { isStopped = true; }

  private void send(SimRespConnection connection, String key, boolean isWrite, Consumer<Boolean> onResult) {
    Known known = lists.get(key);
    int minLength = known.length + (isWrite ? 1 : 0);
    String value = "a" + ++lastValue;
    List<String> command = isWrite ? List.of("RPUSH", key, value) : List.of("LLEN", key);
    connection.send(List.of(command), replies -> {
      if (replies.getFirst() instanceof Reply.Number(long length)) {
        require(length >= minLength || !isPromised.getAsBoolean(), "%s returns %s instead of at least %s", command, length, minLength);
        known.length = Math.max(known.length, (int) length);
        if (isWrite && length - 1 > known.lastIndex) {
          known.lastIndex = (int) length - 1;
          known.lastValue = value;
        }
        Shard shard = cluster.shardOf(key);
        SimNode master = cluster.node(shard.master());
        cluster.network().report(new ProtocolEvent(ProtocolEvent.Kind.CLIENT_ACK, master, master, shard.name()));
      }
      onResult.accept(replies.getFirst() instanceof Reply.Number);
    });
  }

  void checkElectable(ShardCopies copies) {
    Map<String, List<CopyInspector>> electable = new HashMap<>();
    lists.forEach((key, known) -> {
      if (known.length > 0 && isPromised.getAsBoolean()) {
        int slot = copies.topology().placement().slotOf(key.getBytes(StandardCharsets.US_ASCII));
        String shard = copies.topology().shardOfSlot(slot).orElseThrow().name();
        for (CopyInspector copy : electable.computeIfAbsent(shard, copies::electable)) {
          require(copy.element(key, known.length - 1).isPresent() && (known.lastIndex < 0 || copy.element(key, known.lastIndex).orElseThrow().equals(known.lastValue)),
              "%s could be elected, but lacks some of the %s elements of %s that clients have seen", copy, known.length, key);
        }
      }
    });
  }

  @Override
  public void check(Map<String, List<String>> content, boolean isLossless) {
    for (String key : keys()) {
      require(Set.copyOf(content.get(key)).size() == content.get(key).size(), "a write to %s ran twice: %s", key, content.get(key));
    }
  }

  private final class DirectClient {
    private final String key;
    private final boolean isWriter;
    private final int reconnectMs;
    private SimRespConnection connection;
    private long servedAtMs;

    /** Only a write proves that the connection leads to a master. Replicas answer reads too. */
    private boolean hasWritten;

    DirectClient(String key, boolean isWriter, int reconnectMs) {
      this.key = key;
      this.isWriter = isWriter;
      this.reconnectMs = reconnectMs;
      connect();
    }

    private void connect() {
      connection = new SimRespConnection(clients, cluster.shardOf(key).masterCopy().endpoint());
      hasWritten = false;
    }

    void next() {
      if (!isStopped) { send(connection, key, isWriter || !hasWritten, this::onResult); }
    }

    private void onResult(boolean isServed) {
      if (isServed) {
        hasWritten = true;
        servedAtMs = scheduler.nowMs();
      } else if (connection.isLost() || scheduler.nowMs() - servedAtMs >= reconnectMs) {
        connection.close();
        connect();
      }
      clients.schedule(scheduler.random().nextInt(1, MAX_PAUSE_US), this::next);
    }
  }
}
