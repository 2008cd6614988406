package io.vedette.drill;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.CopyInfo;
import io.vedette.cluster.view.ShardView;
import io.vedette.drill.fault.FaultInjector;
import io.vedette.drill.fault.MasterFault;
import io.vedette.drill.load.ClientRoute;
import io.vedette.drill.load.ConfirmationMode;
import io.vedette.drill.load.LazyConnection;
import io.vedette.drill.load.LoadClient;
import io.vedette.drill.load.LoadThreads;
import io.vedette.drill.load.PinnedClient;
import io.vedette.drill.load.RegisterWorkload;
import io.vedette.drill.load.ShardKeys;
import io.vedette.drill.load.WriteLog;
import io.vedette.drill.load.WrittenKeys;
import io.vedette.drill.report.DrillOptions;
import io.vedette.drill.report.DrillReport;
import io.vedette.protocol.topology.SlotSet;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Runs one drill on a running cluster: starts the load, injects the fault, waits for recovery,
 * reads back the writes and deletes them. Blocking; only {@link #stop} is thread-safe.
 */
public final class Drill {
  private static final String CONFIRM_WRITES = "confirm-writes";
  private static final int PROXY_CLIENTS = 4;
  private static final int SENTINEL_CLIENTS = 2;

  /** Clients that stay on the old master. Its replies must still meet the guarantees. */
  private static final int PINNED_CLIENTS = 2;

  /** Allows time to recover from a previous drill. */
  private static final Duration READY_TIMEOUT = Duration.ofSeconds(10);

  /** The old master is restored only after the failover, even on a slow machine. */
  private static final Duration PROMOTION_TIMEOUT = Duration.ofSeconds(30);

  private static final Duration REJOIN_TIMEOUT = Duration.ofSeconds(120);
  private static final int POLL_MS = 50;
  private static final int CONFIG_TIMEOUT_MS = 10_000;

  private final Supplier<ClusterInventory> cluster;
  private final FaultInjector.Hand injectorFactory;
  private final DrillOptions options;
  private final Consumer<String> progress;
  private final CountDownLatch stopRequested;

  /** Sets this drill's keys apart from those of other drills on the same database. */
  private final String run = Long.toString(System.currentTimeMillis(), Character.MAX_RADIX);

  /** Creates a drill for a local cluster. */
  public Drill(LocalCluster cluster, DrillOptions options, Consumer<String> progress) {
    this(cluster, FaultInjector.on(Optional.of(cluster)), options, progress);
  }

  /** Creates a drill for a local cluster with custom fault injectors. */
  public Drill(
      LocalCluster cluster,
      FaultInjector.Hand injectorFactory,
      DrillOptions options,
      Consumer<String> progress) {
    this(() -> cluster.require().inventory(), injectorFactory, options, progress);
  }

  /**
   * Creates a drill for any cluster.
   *
   * @param cluster supplies the current inventory
   * @param injectorFactory creates the fault injector
   */
  public Drill(
      Supplier<ClusterInventory> cluster,
      FaultInjector.Hand injectorFactory,
      DrillOptions options,
      Consumer<String> progress) {
    this(cluster, injectorFactory, options, progress, new CountDownLatch(1));
  }

  private Drill(
      Supplier<ClusterInventory> cluster,
      FaultInjector.Hand injectorFactory,
      DrillOptions options,
      Consumer<String> progress,
      CountDownLatch stopRequested) {
    this.stopRequested = stopRequested;
    this.cluster = cluster;
    this.injectorFactory = injectorFactory;
    this.options = options;
    this.progress = progress;
  }

  /** Below this shard count, a new shard takes at least 1% of each shard's slots. */
  private static final int MAX_SHARDS = 100;

  /** Ends the drill early. {@link #run} undoes the fault, deletes the keys, and then throws. */
  public void stop() {
    progress.accept("stopping: undoing the fault and deleting the drill's keys");
    stopRequested.countDown();
  }

  /** Runs the drill. Throws {@link ClusterException} if the cluster is not ready. */
  public DrillReport run() {
    ClusterView before = awaitReady(READY_TIMEOUT);
    if (!before.missing().isEmpty()) {
      throw new ClusterException(
          "the cluster is not ready for a drill: " + before.missing().getFirst());
    }
    if (options.shard() >= before.shards().size()) {
      throw new ClusterException(
          "--shard must be less than " + before.shards().size() + ", not " + options.shard());
    }
    ShardView target = before.shards().get(options.shard());
    if (target.replicas().isEmpty()) {
      throw new ClusterException(target.name() + " has no replica to fail over to");
    }
    Address proxy =
        before.requireProxy("the drill needs a proxy, but the cluster has no known proxy");
    try {
      return run(before, target, proxy);
    } catch (IOException e) {
      throw new ClusterException("the drill was aborted: " + e.getMessage(), e);
    } catch (InterruptedException e) {
      throw ClusterException.interrupted(e);
    }
  }

  private DrillReport run(ClusterView before, ShardView target, Address proxy)
      throws IOException, InterruptedException {
    ClientAccess access = before.inventory().access();
    String former;
    try (RespClient client = RespClient.connect(proxy, CONFIG_TIMEOUT_MS, access)) {
      former = policy(client);
    }
    if (!options.databaseConfirms()) {
      return new Drill(cluster, injectorFactory, options.under(former), progress, stopRequested)
          .underLoad(before, target, proxy);
    }
    confirmWrites(proxy, access, options.confirmWrites());
    String atTheEnd = "";
    try {
      DrillReport report = underLoad(before, target, proxy);
      atTheEnd = confirmWrites(proxy, access, former);
      if (!atTheEnd.equals(options.confirmWrites())) {
        throw new ClusterException(
            "the database lost its "
                + CONFIRM_WRITES
                + " setting during the drill; it is now "
                + atTheEnd);
      }
      return report;
    } finally {
      if (atTheEnd.isEmpty()) {
        confirmWrites(proxy, access, former);
      }
    }
  }

  /** Sets {@code confirm-writes} and returns its previous value. */
  private static String confirmWrites(Address proxy, ClientAccess access, String policy)
      throws IOException {
    try (RespClient client = RespClient.connect(proxy, CONFIG_TIMEOUT_MS, access)) {
      String former = policy(client);
      Reply reply = client.call("CONFIG", "SET", CONFIRM_WRITES, policy);
      if (!reply.is("OK")) {
        throw new ClusterException(CONFIRM_WRITES + " " + policy + ": " + reply.text());
      }
      return former;
    }
  }

  private static String policy(RespClient client) throws IOException {
    List<Reply> items = client.call("CONFIG", "GET", CONFIRM_WRITES).items();
    return items.size() < 2 ? "" : items.get(1).text();
  }

  private DrillReport underLoad(ClusterView before, ShardView target, Address proxy)
      throws IOException, InterruptedException {
    ClusterInventory roster = before.inventory();
    ClientAccess access = roster.access();
    FaultInjector injector =
        injectorFactory.injector(
            options.fault(), roster, target, options.healAfterMs() - options.faultAfterMs());
    injector.prepare();
    String shardName = target.name();
    Address oldMaster = target.master().address();
    boolean isForProxies = options.fault().movesKeys();
    ShardKeys keys =
        ShardKeys.of(
            before.shards().stream()
                .map(shard -> isForProxies ? lastSlots(shard) : shard.slots())
                .toList());
    List<List<Integer>> proxyShards = shardsOfProxyClients(before);
    WriteLog viaProxy = WriteLog.ofClients("via the proxy", proxyShards.size());
    WriteLog viaSentinels =
        WriteLog.ofClients("via sentinels", isForProxies ? 0 : SENTINEL_CLIENTS);
    List<LoadClient> proxyClients =
        clients(viaProxy, ClientRoute.fixed(proxy), access, keys, proxyShards::get);
    List<LoadClient> sentinelClients =
        clients(
            viaSentinels,
            ClientRoute.sentinels(roster.sentinels(), access, shardName),
            access,
            keys,
            _ -> List.of(options.shard()));
    WriteLog atOldMaster =
        WriteLog.ofClients("at the old master", isForProxies ? 0 : PINNED_CLIENTS);
    List<PinnedClient> stayingClients = staying(atOldMaster, oldMaster, access, keys);
    long writers =
        proxyClients.size()
            + sentinelClients.size()
            + stayingClients.stream().filter(PinnedClient::isWriter).count();
    long intervalNanos = 1_000_000_000L * writers / options.ratePerSecond();
    RegisterWorkload registers =
        new RegisterWorkload(
            proxy,
            access,
            keys,
            options.shard(),
            run,
            roster.replicas(),
            options.databaseConfirms());
    WrittenKeys written =
        new WrittenKeys(
            proxy, access, List.of(viaProxy, viaSentinels, atOldMaster), registers.writtenKeys());
    Consumer<SentinelEventRecorder.Event> reconnecting =
        event -> {
          if (event.is("+switch-master", shardName)) {
            sentinelClients.forEach(LoadClient::reconnect);
          }
        };
    long faultNanos;
    long injectedNanos;
    long healNanos;
    OptionalLong rejoinedNanos;
    try (SentinelEventRecorder watch =
        SentinelEventRecorder.of(roster.sentinels(), access, reconnecting)) {
      LoadThreads threads = new LoadThreads();
      Stream.of(proxyClients, sentinelClients, stayingClients)
          .flatMap(List::stream)
          .forEach(client -> threads.start(client, intervalNanos));
      registers.start(threads);
      long start = System.nanoTime();
      try {
        progress.accept(
            String.format(
                Locale.ROOT,
                "running up to %d writes/s for %d s; upcoming fault: %s of %s (%s)",
                options.ratePerSecond(),
                options.seconds(),
                options.fault().command(),
                shardName,
                injector.victim()));
        sleepUntil(start, options.faultAfterMs());
        requireRunning();
        faultNanos = System.nanoTime();
        injector.injectFault(progress);
        injectedNanos = System.nanoTime();
        progress.accept(options.fault().command());
        sleepUntil(start, options.healAfterMs());
        if (options.fault().requiresFailover()) {
          Await.until(
              PROMOTION_TIMEOUT,
              () ->
                  isStopRequested()
                      || watch.first(faultNanos, "+switch-master", shardName).isPresent());
        }
        if (isStopRequested()) {
          injector.abort(progress);
          throw interrupted();
        }
        healNanos = System.nanoTime();
        injector.heal();
        long leftMs = options.seconds() * 1000L - options.healAfterMs();
        long healedNanos = System.nanoTime();
        rejoinedNanos = awaitFollowing(access, oldMaster, healedNanos + leftMs * 1_000_000);
        sleepUntil(healedNanos, leftMs);
        awaitWrites(proxyClients, injectedNanos);
        awaitWrites(sentinelClients, injectedNanos);
      } finally {
        threads.stop(Duration.ofSeconds(20));
        injector.release();
      }
      OptionalLong allInSync = awaitAllInSync();
      double rejoinMs =
          allInSync.isEmpty()
              ? Double.NaN
              : DrillReport.since(healNanos, rejoinedNanos.isPresent() ? rejoinedNanos : allInSync);
      progress.accept("verifying all writes");
      written.readBack();
      return new DrillReport(
          options,
          oldMaster.toString(),
          currentMaster(),
          faultNanos,
          injectedNanos,
          DrillReport.since(faultNanos, watch.first(faultNanos, "+sdown", shardName)),
          DrillReport.since(faultNanos, watch.first(faultNanos, "+odown", shardName)),
          DrillReport.since(faultNanos, watch.first(faultNanos, "+elected-leader", shardName)),
          DrillReport.since(faultNanos, watch.first(faultNanos, "+switch-master", shardName)),
          rejoinMs,
          viaProxy,
          viaSentinels,
          atOldMaster,
          registers.check(stayingClients));
    } finally {
      delete(written);
    }
  }

  /** Prolongs the load, so that the report has the length of an outage that outlasts the drill. */
  private void awaitWrites(List<LoadClient> clients, long sinceNanos) {
    Await.until(
        Duration.ofMillis(LazyConnection.LOAD_TIMEOUT_MS),
        () -> isStopRequested() || clients.stream().allMatch(it -> it.hasWrittenSince(sinceNanos)));
  }

  /** Only warns on a failure, which must not hide the drill's result. */
  private void delete(WrittenKeys written) {
    try {
      written.delete();
      progress.accept("deleted the drill's keys");
    } catch (IOException e) {
      progress.accept("warning: cannot delete the keys drill:{*}:" + run + "*: " + e.getMessage());
    }
  }

  /** Returns the slots that migrate first when a shard is added. */
  private static String lastSlots(ShardView shard) {
    SlotSet slots = SlotSet.parse(shard.slots());
    return slots.last(Math.max(1, slots.size() / MAX_SHARDS)).toString();
  }

  private List<LoadClient> clients(
      WriteLog ledger,
      ClientRoute route,
      ClientAccess access,
      ShardKeys keys,
      IntFunction<List<Integer>> shardsOfClient) {
    List<LoadClient> clients = new ArrayList<>();
    for (WriteLog.Page page : ledger.pages()) {
      String name = run + "." + ledger.initial() + clients.size();
      ConfirmationMode confirming =
          options.databaseConfirms()
              ? ConfirmationMode.BY_DATABASE
              : clients.size() % 2 == 1 ? ConfirmationMode.BY_WAIT : ConfirmationMode.NOT;
      List<Integer> shards = shardsOfClient.apply(clients.size());
      clients.add(new LoadClient(name, route, access, shards, keys, confirming, page));
    }
    return clients;
  }

  private List<PinnedClient> staying(
      WriteLog ledger, Address server, ClientAccess access, ShardKeys keys) {
    boolean mayRead = options.databaseConfirms() && options.fault().isVisibleInClocks();
    List<String> shared = RegisterWorkload.keys(keys, options.shard(), run);
    List<PinnedClient> clients = new ArrayList<>();
    for (WriteLog.Page page : ledger.pages()) {
      String name = run + "." + ledger.initial() + clients.size();
      clients.add(
          new PinnedClient(
              name,
              server,
              access,
              options.shard(),
              keys,
              mayRead && clients.size() % 2 == 1 ? shared : List.of(),
              options.databaseConfirms(),
              page));
    }
    return clients;
  }

  /**
   * Returns the shards that each proxy client writes to. A zone loss stalls many shards, so each
   * gets two clients of its own, which no other shard can delay.
   */
  private List<List<Integer>> shardsOfProxyClients(ClusterView view) {
    return options.fault() == MasterFault.LOSE_ZONE
        ? IntStream.range(0, 2 * view.shards().size()).mapToObj(i -> List.of(i / 2)).toList()
        : Collections.nCopies(PROXY_CLIENTS, allShards(view));
  }

  /** Interleaves the target shard with all shards, so that its outage is measured precisely. */
  private List<Integer> allShards(ClusterView view) {
    return IntStream.range(0, view.shards().size())
        .boxed()
        .flatMap(shard -> Stream.of(options.shard(), shard))
        .toList();
  }

  /** Returns the time at which the copy replicates again; empty on timeout. */
  private OptionalLong awaitFollowing(ClientAccess access, Address copy, long deadlineNanos)
      throws InterruptedException {
    while (!isStopRequested() && System.nanoTime() < deadlineNanos) {
      if (CopyInfo.ask(copy, access).follows()) {
        return OptionalLong.of(System.nanoTime());
      }
      Thread.sleep(POLL_MS);
    }
    return OptionalLong.empty();
  }

  /** Returns the time at which all replicas are in sync after the load; empty on timeout. */
  private OptionalLong awaitAllInSync() {
    List<String> missing = awaitReady(REJOIN_TIMEOUT).missing();
    if (missing.isEmpty()) {
      return OptionalLong.of(System.nanoTime());
    }
    progress.accept("the cluster is still not in sync: " + String.join("; ", missing));
    return OptionalLong.empty();
  }

  /** Returns the first view of a ready cluster, or the last view before the timeout. */
  private ClusterView awaitReady(Duration timeout) {
    AtomicReference<ClusterView> latest = new AtomicReference<>();
    Await.until(
        timeout,
        () ->
            isStopRequested()
                || latest.updateAndGet(_ -> ClusterView.look(cluster.get())).missing().isEmpty());
    requireRunning();
    return latest.get();
  }

  private String currentMaster() {
    return ClusterView.look(cluster.get()).shards().stream()
        .filter(shard -> shard.name().equals("shard-" + options.shard()))
        .map(shard -> shard.master().address().toString())
        .findFirst()
        .orElse("none");
  }

  private boolean isStopRequested() {
    return stopRequested.getCount() == 0;
  }

  private void requireRunning() {
    if (isStopRequested()) {
      throw interrupted();
    }
  }

  private static ClusterException interrupted() {
    return new ClusterException("the drill was interrupted");
  }

  /** Returns early if the drill is stopped. */
  private void sleepUntil(long startNanos, long afterMs) throws InterruptedException {
    stopRequested.await(startNanos + afterMs * 1_000_000 - System.nanoTime(), TimeUnit.NANOSECONDS);
  }
}
