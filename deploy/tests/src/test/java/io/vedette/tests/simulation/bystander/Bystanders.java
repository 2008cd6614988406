package io.vedette.tests.simulation.bystander;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimProxy;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Runs two clients for each shard beside a simulation's workload, through the first proxy. The
 * reader only gets a key that was written before the faults. The writer increments a key of its
 * own, and is checked only while no fault touches its shard. Unless an {@link Impairment} excuses
 * it, neither may get an error or wait longer than {@link #MAX_WAIT_MS}.
 */
public final class Bystanders {
  public static final String KEY_PREFIX = "bystander:";

  /** Below every timeout of the cluster, and above a backup's pause plus a confirmed write. */
  static final long MAX_WAIT_MS = 300;

  /** How long an impairment still excuses a client after it has ended. */
  static final long RECOVERY_MS = 300;

  private static final long OBSERVE_PERIOD_MS = 50;
  private static final long READ_PERIOD_MS = 130;
  private static final long WRITE_PERIOD_MS = 270;
  private static final long TIMEOUT_MS = 30_000;

  /** One hash tag in each third of the slots. */
  private static final List<String> TAGS = List.of("{b}", "{c}", "{a}");

  private final SimCluster cluster;
  private final SimProxy proxy;
  private final SimProcess host;
  private final Scheduler scheduler;
  private final List<ShardObserver> observers = new ArrayList<>();
  private final List<Bystander> readers = new ArrayList<>();
  private final List<Bystander> writers = new ArrayList<>();
  private final Map<Impairment, Predicate<Shard>> declared = new EnumMap<>(Impairment.class);
  private Optional<String> firstViolation = Optional.empty();
  private boolean isSending = true;
  private Predicate<Impairment> excusesReads = Impairment::excusesReads;

  public Bystanders(SimCluster cluster) {
    this.cluster = cluster;
    proxy = cluster.proxies().getFirst();
    host = new SimProcess(proxy.network(), "bystanders");
    scheduler = proxy.scheduler();
  }

  /**
   * Declares a workload with FLUSHDB or SWAPDB. Until they are confirmed, every key of every
   * database counts as changed.
   */
  public void expectFlushes() {
    excusesReads = excusesReads.or(Impairment.NO_QUORUM::equals).or(Impairment.MASTER_DISK::equals);
  }

  /** Declares the shards whose masters are running SAVE or a long script. */
  public void expectBusyMasters(Predicate<Shard> isBusy) {
    declared.put(Impairment.BUSY_MASTER, isBusy);
  }

  /** Writes the readers' keys and starts the clients. The cluster must be healthy. */
  public void start() {
    host.start();
    callForEachTag(tag -> List.of("SET", oldKey(tag), "value"));
    Set<String> shards = new HashSet<>();
    for (String tag : TAGS) {
      if (shards.add(cluster.shardOf(tag).name())) {
        addClients(tag);
      }
    }
    host.every(OBSERVE_PERIOD_MS, this::observe);
    host.every(READ_PERIOD_MS, () -> send(readers));
    host.every(WRITE_PERIOD_MS, () -> send(writers));
  }

  /** Runs a fault that pauses the writes of a shard. */
  public void whileWritesArePaused(Shard shard, Runnable fault) {
    runDeclared(Impairment.PAUSED_WRITES, each -> each.name().equals(shard.name()), fault);
  }

  /** Runs a fault that makes the masters on a node refuse writes. */
  public void whileWritesAreRefused(String node, Runnable fault) {
    runDeclared(Impairment.REFUSED_WRITES, shard -> shard.master().equals(node), fault);
  }

  /**
   * Stops the clients and deletes their keys. The cluster must be healthy.
   *
   * @throws AssertionError if a client was affected, or if none of its replies could be checked
   */
  public void finish() {
    if (!host.isAlive()) {
      return;
    }
    boolean areAllChecked = awaitAll(client -> client.checkedReplies() > 0);
    isSending = false;
    boolean areAllAnswered = awaitAll(Bystander::isIdle);
    check();
    assertThat(areAllChecked).as("every bystander has had a reply checked").isTrue();
    assertThat(areAllAnswered).as("every bystander has its last reply").isTrue();
    callForEachTag(tag -> List.of("DEL", oldKey(tag), counterKey(tag)));
    host.kill();
  }

  /** Stops the clients at once and leaves their keys. Throws as {@link #check} does. */
  public void stop() {
    host.kill();
    check();
  }

  /** Throws an {@link AssertionError} if a client has been affected so far. */
  void check() {
    if (firstViolation.isPresent()) {
      throw new AssertionError("BYSTANDER: " + firstViolation.get());
    }
  }

  int checkedReads() {
    return readers.stream().mapToInt(Bystander::checkedReplies).sum();
  }

  int checkedWrites() {
    return writers.stream().mapToInt(Bystander::checkedReplies).sum();
  }

  private void addClients(String tag) {
    ShardObserver observer = new ShardObserver(cluster, proxy, tag);
    observers.add(observer);
    readers.add(
        new Bystander(
            host,
            proxy.address(),
            observer,
            List.of("GET", oldKey(tag)),
            excusesReads,
            this::report));
    writers.add(
        new Bystander(
            host,
            proxy.address(),
            observer,
            List.of("INCR", counterKey(tag)),
            _ -> true,
            this::report));
  }

  private void runDeclared(Impairment impairment, Predicate<Shard> isTouched, Runnable fault) {
    declared.put(impairment, isTouched);
    observe();
    fault.run();
    observe();
    declared.remove(impairment);
  }

  private void observe() {
    for (ShardObserver observer : observers) {
      observer.observe();
      declared.forEach((impairment, isTouched) -> {
        if (isTouched.test(observer.shard())) {
          observer.record(impairment);
        }
      });
    }
    readers.forEach(Bystander::checkWait);
    writers.forEach(Bystander::checkWait);
  }

  private void send(List<Bystander> clients) {
    if (isSending) {
      clients.forEach(Bystander::sendIfIdle);
    }
  }

  private void report(String violation) {
    scheduler.trace(() -> "BYSTANDER " + violation);
    firstViolation = firstViolation.or(() -> Optional.of(violation));
  }

  private boolean awaitAll(Predicate<Bystander> condition) {
    return scheduler.runUntil(
        () -> readers.stream().allMatch(condition) && writers.stream().allMatch(condition),
        TIMEOUT_MS);
  }

  private void callForEachTag(Function<String, List<String>> command) {
    List<List<String>> commands = TAGS.stream().map(command).toList();
    SimRespConnection connection = new SimRespConnection(host, proxy.address());
    assertThat(connection.call(commands, TIMEOUT_MS).orElse(List.of()))
        .as("replies to %s", commands)
        .isNotEmpty()
        .noneMatch(Reply.Failure.class::isInstance);
    connection.close();
  }

  private static String oldKey(String tag) {
    return KEY_PREFIX + tag + "old";
  }

  private static String counterKey(String tag) {
    return KEY_PREFIX + tag + "counter";
  }
}
