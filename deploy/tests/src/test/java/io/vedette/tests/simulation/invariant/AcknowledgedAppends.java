package io.vedette.tests.simulation.invariant;

import static io.vedette.tests.simulation.invariant.ClusterInvariants.require;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.CopyInspector;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimNode;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimWorkload;
import io.vedette.tests.simulation.world.ProtocolEvent;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/**
 * Appends to lists with single commands, and reads their lengths. Each reply must include the
 * earlier ones, and every copy that could be elected must have what any client has seen.
 */
public final class AcknowledgedAppends implements SimWorkload {
  private static final int KEYS = 5;
  private static final String PADDING = ".".repeat(20_000);

  /** The final read of all lists must pass the smallest sockets within its timeout. */
  private static final int MAX_LARGE_WRITES = 100;

  private static final int MAX_PAUSE_US = 120_000;
  private static final int MIGRATION_PAUSE_US = 15_000;

  /** How long a direct client stays with a master that does not serve it. */
  private static final int RECONNECT_MS = 700;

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
  private final List<DirectClient> readers = new ArrayList<>();
  private final DataEpochs epochs = new DataEpochs();
  private final DeletedKeys deleted = new DeletedKeys();
  private Topology topology = Topology.none();
  private int lastValue;
  private int largeWrites;
  private int checkedHandovers;
  private boolean isStopped;

  /**
   * @param isPromised whether the policy promises linearizability under the faults so far
   */
  public AcknowledgedAppends(SimCluster cluster, SimProcess clients, BooleanSupplier isPromised) {
    this.cluster = cluster;
    this.clients = clients;
    this.isPromised = isPromised;
    scheduler = clients.scheduler();
    SimWorkload.keyNames("acknowledged", KEYS, scheduler.random())
        .forEach(key -> lists.put(key, new Known()));
  }

  boolean isPromised() {
    return isPromised.getAsBoolean();
  }

  @Override
  public List<String> keys() {
    return List.copyOf(lists.keySet());
  }

  @Override
  public void start(SimRespConnection connection, Runnable done) {
    if (scheduler.random().nextInt(5) == 0) {
      readAll(connection, done);
    } else {
      send(connection, scheduler.pick(keys()), scheduler.random().nextInt(3) > 0, _ -> done.run());
    }
  }

  private void readAll(SimRespConnection connection, Runnable done) {
    List<String> keys = scheduler.pick(keys(), KEYS);
    connection.send(
        SimRespConnection.transaction(keys.stream().map(key -> List.of("LLEN", key)).toList()),
        replies -> {
          List<Reply> lengths = replies.getLast().items();
          for (int i = 0; i < lengths.size(); i++) {
            Known known = lists.get(keys.get(i));
            known.length = Math.max(known.length, Integer.parseInt(lengths.get(i).text()));
          }
          done.run();
        });
  }

  /** Starts clients that stay with a master after it is replaced, and writers of migrating keys. */
  public void startOwnClients() {
    Set<String> shards = new HashSet<>();
    for (String key : keys()) {
      if (shards.add(cluster.shardOf(key).name())) {
        new DirectClient(key, true).next();
        readers.add(new DirectClient(key, false));
        readers.getLast().next();
      }
    }
    keys().forEach(key -> writeWhileMigrating(key, null));
  }

  /** Keeps a write in flight whenever the key's slot is about to change its owner. */
  private void writeWhileMigrating(String key, SimRespConnection previous) {
    if (isStopped) {
      return;
    }
    int slot = slotOf(key);
    if (topology.moves().stream()
        .anyMatch(it -> it.slots().contains(slot) && it.from().equals(shardOf(key).name()))) {
      SimRespConnection connection =
          previous == null || previous.isLost()
              ? new SimRespConnection(clients, scheduler.pick(cluster.proxies()).address())
              : previous;
      deleted.createAndDelete(
          clients,
          new SimRespConnection(clients, scheduler.pick(cluster.proxies()).address()),
          key);
      send(
          connection,
          key,
          true,
          _ -> clients.schedule(MIGRATION_PAUSE_US, () -> writeWhileMigrating(key, connection)));
    } else {
      clients.schedule(MAX_PAUSE_US, () -> writeWhileMigrating(key, previous));
    }
  }

  public void stopOwnClients() {
    isStopped = true;
  }

  private void send(
      SimRespConnection connection, String key, boolean isWrite, Consumer<Boolean> onResult) {
    Known known = lists.get(key);
    Topology atRequest = topology;
    int minLength = known.length + (isWrite ? 1 : 0);
    // A large write that is lost leaves the old master with a higher offset than its successor.
    boolean isLarge = isWrite && isMasterCutOff(key) && largeWrites++ < MAX_LARGE_WRITES;
    String value = "a" + ++lastValue + (isLarge ? PADDING : "");
    List<String> command = isWrite ? List.of("RPUSH", key, value) : List.of("LLEN", key);
    connection.send(
        List.of(command),
        replies -> {
          if (replies.getFirst() instanceof Reply.Number(long length)) {
            require(
                length >= minLength || !isPromised.getAsBoolean(),
                "%s returns %s instead of at least %s",
                command.subList(0, 2),
                length,
                minLength);
            known.length = Math.max(known.length, (int) length);
            if (isWrite && length - 1 > known.lastIndex) {
              known.lastIndex = (int) length - 1;
              known.lastValue = value;
            }
            if (isWrite) {
              checkDisks(key, (int) length - 1, atRequest);
            }
            Shard shard = cluster.shardOf(key);
            SimNode master = cluster.node(shard.master());
            cluster
                .network()
                .report(
                    new ProtocolEvent(ProtocolEvent.Kind.CLIENT_ACK, master, master, shard.name()));
          }
          onResult.accept(replies.getFirst() instanceof Reply.Number);
        });
  }

  /** Samples the writes that the policy promises to fsync, because loading the files is slow. */
  private void checkDisks(String key, int index, Topology atRequest) {
    Shard shard = shardOf(key);
    List<String> directives = cluster.layout().directives();
    boolean isSampled =
        directives.contains("majority-disk") || directives.contains("always")
            ? index % 30 == 5
            : directives.contains("in-sync") && shard.voters().isMasterAlone() && index % 3 == 0;
    if (isSampled && topology == atRequest && isPromised.getAsBoolean()) {
      require(
          !ShardCopies.of(cluster, topology)
              .isUnsynced(shard.name(), copy -> copy.hasElement(key, index)),
          "a write to %s would not survive a power failure",
          key);
    }
  }

  private boolean isMasterCutOff(String key) {
    Shard shard = cluster.shardOf(key);
    return shard.voters().nodes().size() > 1
        && shard.replicas().stream()
            .noneMatch(
                it -> cluster.network().isReachable(cluster.node(shard.master()), it.endpoint()));
  }

  private int slotOf(String key) {
    return topology.placement().slotOf(key.getBytes(StandardCharsets.US_ASCII));
  }

  private Shard shardOf(String key) {
    return topology.shardOfSlot(slotOf(key)).orElseThrow();
  }

  void follow(Topology committed) {
    if (topology != committed) {
      topology = committed;
      epochs.follow(committed, this::actsAsMaster);
      readers.forEach(DirectClient::readIfReplaced);
      readers.forEach(DirectClient::readFromSuccessor);
    }
  }

  private boolean actsAsMaster(Shard shard) {
    SimNode node = cluster.node(shard.master());
    return node.loadedCopies().stream().anyMatch(it -> it.shard().equals(shard.name()))
        && !node.replication(shard.name()).isReplica();
  }

  void recordEpochs(SimNode node) {
    node.loadedCopies().forEach(epochs::record);
  }

  /** Checks the state after a read that was sent when the key's master had just been promoted. */
  private void checkInheritedWrites(String key, long promotionEpoch) {
    Shard shard = shardOf(key);
    if (isPromised.getAsBoolean() && epochs.promotionEpoch(shard.name()) == promotionEpoch) {
      cluster.nodes().forEach(this::recordEpochs);
      require(
          epochs.hasMajorityReached(shard),
          "%s answers a read of %s before a majority has confirmed the writes from before epoch %s",
          shard.master(),
          key,
          promotionEpoch);
    }
  }

  void checkElectable(ShardCopies copies) {
    boolean hasHandedOver = topology.handovers() != checkedHandovers;
    checkedHandovers = topology.handovers();
    Map<String, List<CopyInspector>> electable = new HashMap<>();
    lists.forEach((key, known) -> {
      if (known.length > 0 && isPromised.getAsBoolean()) {

        for (CopyInspector copy :
            electable.computeIfAbsent(shardOf(key).name(), copies::electable)) {
          if (hasHandedOver) {
            deleted.check(copy, key);
          }
          require(
              copy.hasElement(key, known.length - 1)
                  && (known.lastIndex < 0
                      || copy.element(key, known.lastIndex).orElseThrow().equals(known.lastValue)),
              "%s could be elected, but lacks some of the %s elements of %s that clients have seen",
              copy,
              known.length,
              key);
        }
      }
    });
  }

  @Override
  public void check(Map<String, List<String>> content, boolean isLossless) {
    for (String key : keys()) {
      require(
          Set.copyOf(content.get(key)).size() == content.get(key).size(),
          "a write to %s ran twice",
          key);
    }
  }

  private final class DirectClient {
    private final String key;
    private final boolean isWriter;
    private Endpoint master;
    private SimRespConnection connection;
    private long servedAtMs;
    private long knownPromotionEpoch;

    /** Only a write proves that the connection leads to a master. Replicas answer reads too. */
    private boolean hasWritten;

    DirectClient(String key, boolean isWriter) {
      this.key = key;
      this.isWriter = isWriter;
      knownPromotionEpoch = epochs.promotionEpoch(shardOf(key).name());

      connect();
    }

    private void connect() {
      master = shardOf(key).masterCopy().endpoint();
      connection = new SimRespConnection(clients, master);
      hasWritten = false;
    }

    void next() {
      if (!isStopped) {
        send(connection, key, isWriter || !hasWritten, this::onResult);
      }
    }

    /** A replaced master cannot know what its successor has written, so it must not answer. */
    void readIfReplaced() {
      Topology atRequest = topology;
      Endpoint former = master;
      if (hasWritten && !isStopped && !former.equals(shardOf(key).masterCopy().endpoint())) {
        send(
            connection,
            key,
            false,
            isServed ->
                require(
                    !isServed || topology != atRequest || !isPromised.getAsBoolean(),
                    "%s answers a read of %s after topology %s has replaced it",
                    former,
                    key,
                    topology.version()));
      }
    }

    /** Makes a read wait in a proxy, so that it is among the first commands of a new master. */
    void readFromSuccessor() {
      String shard = shardOf(key).name();
      long epoch = epochs.promotionEpoch(shard);
      if (!isStopped && epoch != knownPromotionEpoch) {
        knownPromotionEpoch = epoch;
        SimRespConnection proxy =
            new SimRespConnection(clients, scheduler.pick(cluster.proxies()).address());
        send(
            proxy,
            key,
            false,
            isServed -> {
              proxy.close();
              if (isServed && shardOf(key).name().equals(shard)) {
                checkInheritedWrites(key, epoch);
              }
            });
      }
    }

    private void onResult(boolean isServed) {
      if (isServed) {
        hasWritten = true;
        servedAtMs = scheduler.nowMs();
      } else if (connection.isLost() || scheduler.nowMs() - servedAtMs >= RECONNECT_MS) {
        connection.close();
        connect();
      }
      clients.schedule(scheduler.random().nextInt(1, MAX_PAUSE_US), this::next);
    }
  }
}
