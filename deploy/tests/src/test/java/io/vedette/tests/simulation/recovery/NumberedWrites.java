package io.vedette.tests.simulation.recovery;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * A light workload that appends unique numbers to a few lists. Each pair of a proxy and a shard has
 * its own client, so an unavailable shard does not stop the writes to another.
 */
public final class NumberedWrites {
  private static final int KEYS_PER_SHARD = 2;

  private final SimCluster cluster;
  private final SimProcess host;
  private final Scheduler scheduler;
  private final int maxPauseUs;
  private final List<String> keys = new ArrayList<>();
  private final List<Appender> appenders = new ArrayList<>();
  private final Set<String> errors = new TreeSet<>();
  private IntConsumer onAcknowledged;
  private int nextNumber;
  private boolean isStopped;

  /**
   * @param maxPauseMs the longest pause of a client between a reply and its next write
   */
  public NumberedWrites(SimCluster cluster, SimProcess host, int maxPauseMs) {
    this.maxPauseUs = maxPauseMs * 1000;
    this.cluster = cluster;
    this.host = host;
    this.scheduler = host.scheduler();
  }

  public List<String> keys() {
    return keys;
  }

  /** Starts the clients. The listener gets the number of every acknowledged write. */
  public void start(IntConsumer listener) {
    onAcknowledged = listener;
    for (Shard shard : cluster.topology().shards()) {
      List<String> own =
          IntStream.iterate(0, i -> i + 1)
              .mapToObj(i -> "list" + i)
              .filter(key -> cluster.shardOf(key).name().equals(shard.name()))
              .limit(KEYS_PER_SHARD)
              .toList();
      keys.addAll(own);
      for (SimProxy proxy : cluster.proxies()) {
        appenders.add(new Appender(proxy.address(), shard.name(), own));
      }
    }
    appenders.forEach(Appender::loop);
  }

  /** Ends the steady load. {@link #burst} still writes. */
  public void stop() {
    isStopped = true;
  }

  /** Sends one more write from every client now, so that a fault meets writes in flight. */
  public void burst() {
    appenders.forEach(appender -> appender.append(() -> {}));
  }

  /** Runs until every client has had a new write acknowledged. Returns false after the timeout. */
  public boolean awaitProgress(long timeoutMs) {
    int first = nextNumber;
    burst();
    return scheduler.runUntil(
        () -> appenders.stream().allMatch(appender -> appender.acknowledged.length() > first),
        timeoutMs);
  }

  /** The numbers of a shard's acknowledged writes. */
  public BitSet acknowledged(String shard) {
    BitSet numbers = new BitSet();
    clientsOf(shard).forEach(appender -> numbers.or(appender.acknowledged));
    return numbers;
  }

  /** The latest time at or after which every client of a shard has sent a successful write. */
  public long lastSuccessMs(String shard) {
    return clientsOf(shard).mapToLong(appender -> appender.lastSuccessMs).min().orElseThrow();
  }

  private Stream<Appender> clientsOf(String shard) {
    return appenders.stream().filter(appender -> appender.shard.equals(shard));
  }

  /** Returns the distinct errors since the last call. */
  public List<String> takeErrors() {
    List<String> taken = List.copyOf(errors);
    errors.clear();
    return taken;
  }

  /** The last error of each client. */
  public List<String> lastErrors() {
    return appenders.stream().map(it -> it.proxy + " " + it.own + ": " + it.lastError).toList();
  }

  private final class Appender {
    private final Endpoint proxy;
    private final String shard;
    private final List<String> own;
    private final BitSet acknowledged = new BitSet();
    private SimRespConnection connection;
    private long lastSuccessMs = -1;
    private String lastError = "none";

    Appender(Endpoint proxy, String shard, List<String> own) {
      this.shard = shard;
      this.proxy = proxy;
      this.own = own;
    }

    void loop() {
      if (!isStopped) {
        append(() -> host.schedule(scheduler.random().nextInt(1, maxPauseUs), this::loop));
      }
    }

    void append(Runnable then) {
      if (connection == null || connection.isLost()) {
        connection = new SimRespConnection(host, proxy);
      }
      int number = nextNumber++;
      long sentMs = scheduler.nowMs();
      connection.send(
          List.of(List.of("RPUSH", scheduler.pick(own), Integer.toString(number))),
          replies -> {
            if (replies.getFirst() instanceof Reply.Failure error) {
              lastError = error.message();
              errors.add(lastError);
            } else {
              acknowledged.set(number);
              lastSuccessMs = sentMs;
              onAcknowledged.accept(number);
            }
            then.run();
          });
    }
  }
}
