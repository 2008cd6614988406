package io.vedette.tests.simulation.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.tests.simulation.bystander.Bystanders;
import io.vedette.tests.simulation.server.SimCluster;
import io.vedette.tests.simulation.server.SimClusterLayout;
import io.vedette.tests.simulation.server.SimSentinel;
import io.vedette.tests.simulation.server.SimSentinelSettings;
import io.vedette.tests.simulation.server.SimVerification;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.workload.SimWorkload;
import io.vedette.tests.simulation.world.Scheduler;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * One run: a standby follows a primary, and they exchange roles twice, by a disaster or a
 * switchover, while both suffer faults.
 */
final class SiteSimulation {
  private static final long TIMEOUT_MS = 60_000;
  private static final int STEP_MS = 10;
  private static final int REQUEST_INTERVAL_MS = 300;
  private static final int ROLE_CHANGES = 2;

  /** Longer than the sentinels' lease. */
  private static final int WITHOUT_SENTINELS_MS = 2_000;

  /** Each of these gives the workload's keys other slots. */
  private static final List<KeyPlacement> PLACEMENTS =
      Stream.of("", "list", "list*", "list0:,list1:,list2:,list3:")
          .map(KeyPlacement::parse)
          .toList();

  private final Scheduler scheduler;
  private final SimProcess operator;
  private final SimCalls calls;
  private final List<String> keys;
  private final boolean confirmsWrites;
  private final SiteWorkload workload;
  private final SiteFaultInjector faults;

  /** The data of the primary at each archived cut, by time. */
  private final NavigableMap<Long, Map<String, List<String>>> states = new TreeMap<>();

  private final Map<SimSite, Bystanders> bystanders = new HashMap<>();

  private SimSite primary;
  private SimSite standby;

  SiteSimulation(Scheduler scheduler, List<String> log) {
    this.scheduler = scheduler;
    SimNetwork network = new SimNetwork(scheduler, scheduler.pick(List.of(200, 2_000)));
    operator = new SimProcess(network, "operator");
    network.add(operator);
    calls = new SimCalls(operator);
    keys = SimWorkload.keyNames("list", 8, scheduler.random());
    String policy = scheduler.pick(List.of("in-sync", "in-sync", "majority", "no"));
    confirmsWrites = !policy.equals("no");
    boolean hasFiles = scheduler.random().nextInt(4) > 0;
    List<String> directives =
        List.of(
            "confirm-writes",
            policy,
            "appendonly",
            hasFiles ? "yes" : "no",
            "protected-mode",
            "no",
            "save",
            "",
            "lost-writes-max-bytes",
            "0");
    log.add(directives.toString());
    NavigableMap<String, byte[]> files = new ConcurrentSkipListMap<>();
    Consumer<String> timed = line -> log.add(scheduler.nowMs() + " ms " + line);
    primary = new SimSite(operator, layout(directives, false), files, keys, timed);
    standby = new SimSite(operator, layout(directives, true), files, keys, timed);
    workload = new SiteWorkload(operator, keys);
    faults = new SiteFaultInjector(network, hasFiles);
  }

  private SimClusterLayout layout(List<String> directives, boolean isStandby) {
    int shards = scheduler.random().nextInt(1, 4);
    return new SimClusterLayout(
        3, shards, 2, directives, 3_000, SimSentinelSettings.SHORT_TIMEOUTS, isStandby);
  }

  void run() {
    run(this::followUnderFaults);
  }

  void runWithRuleChanges() {
    run(this::changeRulesUnderFaults);
  }

  private void run(Runnable following) {
    operator.start();
    primary.cluster().startAll();
    standby.cluster().startAll();
    awaitHealthy(primary);
    workload.start(primary);
    for (int i = 0; i < ROLE_CHANGES; i++) {
      following.run();
      switch (scheduler.random().nextInt(6)) {
        case 0, 1 -> loseSite();
        case 2 -> loseSiteAndDestination();
        case 3 -> {
          refuseSmallerStandby();
          switchOver();
        }
        default -> switchOver();
      }
    }
    following.run();
    workload.stop();
    await("the clients to finish", workload::isIdle);
    checkConvergence();
    checkPrimaryNeedsSentinels();
  }

  /** Only its sentinels would tell a primary that the standby was promoted. */
  private void checkPrimaryNeedsSentinels() {
    await(
        "the primary to accept writes",
        () -> call(primary, "DEL", "probe") instanceof Reply.Number);
    primary.log("loses its sentinels");
    primary.cluster().sentinels().forEach(SimProcess::powerOff);
    scheduler.runFor(WITHOUT_SENTINELS_MS);
    assertThat(call(primary, "DEL", "probe"))
        .as("a write without sentinels")
        .isNotInstanceOf(Reply.Number.class);
  }

  private void followUnderFaults() {
    await("the standby to follow", () -> standby.role() == SiteRole.STANDBY);
    assertThat(standby.cluster().topology().site().peerId())
        .as("the primary that the standby would fence")
        .isEqualTo(primary.cluster().topology().databaseId());
    standby.setDelayMs(scheduler.pick(List.of(0, 0, 1_500)));
    awaitHealthy(primary, standby);
    bystanders.computeIfAbsent(primary, SiteSimulation::startBystanders);
    faults.schedule(primary, false);
    faults.schedule(standby, false);
    await("the faults to end", faults::isIdle);
  }

  /**
   * Shrinks the primary to one shard, changes its rules, and grows it again. A standby that misses
   * the steps may find its own slots with other keys. The last reshard may overlap the next change
   * of roles.
   */
  private void changeRulesUnderFaults() {
    awaitCaughtUp();
    bystanders.computeIfAbsent(primary, SiteSimulation::startBystanders);
    Topology before = primary.cluster().topology();
    KeyPlacement rules =
        scheduler.pick(PLACEMENTS.stream().filter(it -> !it.equals(before.placement())).toList());
    boolean missesSteps = scheduler.random().nextBoolean();
    int shards =
        missesSteps ? Math.max(2, before.shards().size()) : scheduler.random().nextInt(1, 4);
    primary.log(
        "changes to the rules '"
            + rules
            + "' and "
            + shards
            + " shards"
            + (missesSteps ? ", unseen" : ""));
    standby.setStorageDown(missesSteps);
    operate("one shard", it -> it.requestReshard(1), it -> it.shards().size() == 1);
    faults.schedule(primary, false);
    faults.schedule(standby, false);
    long dueMs = scheduler.nowMs() + scheduler.random().nextInt(1_000);
    await("the time of the change", () -> scheduler.nowMs() >= dueMs);
    operate(
        "the new rules",
        it -> {
          // A fault may have added shards.
          if (it.topology().shards().size() > 1) {
            it.requestReshard(1);
          } else {
            it.submit(new OperatorRequest.SetPlacement(rules));
          }
        },
        it -> it.placement().equals(rules));
    await("the faults to end", faults::isIdle);
    operate(
        shards + " shards", it -> it.requestReshard(shards), it -> it.shards().size() == shards);
    if (missesSteps) {
      awaitHealthy(primary);
      long nowMs = operator.wallMs();
      await("a cut after the reshard", () -> primary.archivedUntilMs() > nowMs);
      standby.setStorageDown(false);
    }
  }

  /** Repeats a request to the primary's sentinels until its topology shows the result. */
  private void operate(String what, Consumer<SimSentinel> request, Predicate<Topology> isDone) {
    SimCluster cluster = primary.cluster();
    AtomicLong dueMs = new AtomicLong();
    await(
        what,
        () -> {
          if (isDone.test(cluster.topology())) {
            return true;
          }
          if (scheduler.nowMs() >= dueMs.get() && cluster.topology().moves().isEmpty()) {
            dueMs.set(scheduler.nowMs() + REQUEST_INTERVAL_MS);
            cluster.sentinels().stream()
                .filter(SimSentinel::isAlive)
                .findFirst()
                .ifPresent(request);
          }
          return false;
        });
  }

  private static Bystanders startBystanders(SimSite site) {
    Bystanders started = new Bystanders(site.cluster());
    started.start();
    return started;
  }

  /** The old primary loses power, its sentinels, or its access to the destination. */
  private void loseSite() {
    awaitHealthy(standby);
    await("the standby to know its lag", () -> standby.reportedCutMs() > 0);
    long reportedMs = standby.reportedCutMs();
    boolean keepsRunning = scheduler.random().nextInt(3) > 0;
    primary.log(keepsRunning ? "is given up, but keeps running" : "loses power");
    boolean losesSentinels = keepsRunning && scheduler.random().nextBoolean();
    if (losesSentinels) {
      primary.log("loses its sentinels");
      primary.cluster().sentinels().forEach(SimProcess::powerOff);
    } else if (keepsRunning) {
      primary.setStorageDown(scheduler.random().nextBoolean());
    } else {
      primary.cluster().processes().forEach(SimProcess::powerOff);
    }
    if (scheduler.random().nextInt(4) == 0) {
      faults.startOutage(standby);
    }
    faults.schedule(standby, true);
    promote(reportedMs);
    if (losesSentinels) {
      // No process of the old primary can learn of the promotion.
      await(
          "the old primary to stop",
          () -> !(call(standby, "DEL", "probe") instanceof Reply.Number));
    }
    rejoin();
  }

  /** The sites meet again in an empty destination. */
  private void loseSiteAndDestination() {
    awaitCaughtUp();
    primary.log("loses power, and the destination is destroyed");
    primary.cluster().processes().forEach(SimProcess::powerOff);
    primary.setStorageDown(true);
    standby.setStorageDown(true);
    standby.storage().files().clear();
    promote(standby.reportedCutMs());
    primary.setStorageDown(false);
    primary.restartJobs();
    await("the new archive", () -> primary.archivedUntilMs() > 0);
    standby.restartJobs();
    rejoin();
  }

  private void refuseSmallerStandby() {
    awaitCaughtUp();
    setStandbyMemory("1");
    SiteRequest request =
        new SiteRequest(SiteRequest.Kind.SWITCHOVER, standby.cluster().topology().site().term());
    await(
        "the smaller standby to refuse",
        () -> {
          standby.request(request);
          assertThat(primary.role()).isEqualTo(SiteRole.PRIMARY);
          return standby.error().contains("maxmemory");
        });
    standby.restartJobs();
    setStandbyMemory("0");
  }

  private void setStandbyMemory(String bytes) {
    for (CopyLocation copy : standby.cluster().topology().copies()) {
      await(
          "maxmemory " + bytes,
          () -> calls.call(copy.endpoint(), List.of("CONFIG", "SET", "maxmemory", bytes)).is("OK"));
    }
  }

  private void awaitCaughtUp() {
    awaitHealthy(primary, standby);
    long nowMs = operator.wallMs();
    await(
        "the standby to catch up",
        () -> standby.reportedCutMs() > nowMs && standby.role() == SiteRole.STANDBY);
  }

  private void promote(long reportedMs) {
    change(standby, SiteRequest.Kind.PROMOTE, SiteRole.PRIMARY);
    NavigableMap<Long, Map<String, List<String>>> before =
        new TreeMap<>(states.headMap(standby.cluster().topology().site().cutMs(), true));
    await("the faults to end", faults::isIdle);
    Map<String, List<String>> promoted = readLists(standby);
    assertThat(before.lastKey())
        .as("the time of the promoted cut")
        .isGreaterThanOrEqualTo(reportedMs);
    assertThat(promoted).as("the promoted state").isEqualTo(before.lastEntry().getValue());
    workload.stop();
    exchangeRoles();
  }

  private void rejoin() {
    standby.setStorageDown(false);
    standby.cluster().startAll();
    await("the old primary to step down", () -> standby.role() == SiteRole.FENCED);
    awaitRefusal(standby);
    change(standby, SiteRequest.Kind.REJOIN, SiteRole.STANDBY);
  }

  private void switchOver() {
    awaitHealthy(primary, standby);
    workload.acknowledged().clear();
    boolean isCalm = scheduler.random().nextInt(3) == 0;
    if (!isCalm) {
      faults.schedule(primary, true);
      faults.schedule(standby, true);
    }
    int loadedBefore = primary.loadedSnapshots();
    change(standby, SiteRequest.Kind.SWITCHOVER, SiteRole.PRIMARY);
    workload.stop();
    await("the faults and writes to end", () -> faults.isIdle() && workload.isIdle());
    Map<String, Long> counts =
        readLists(standby).values().stream()
            .flatMap(List::stream)
            .collect(Collectors.groupingBy(value -> value, Collectors.counting()));
    if (confirmsWrites || isCalm) {
      assertThat(
              workload.acknowledged().stream().filter(value -> counts.getOrDefault(value, 0L) != 2))
          .as("acknowledged values that are not in two lists")
          .isEmpty();
    }
    exchangeRoles();
    if (isCalm) {
      long nowMs = operator.wallMs();
      await("the way back", () -> standby.reportedCutMs() > nowMs);
      assertThat(standby.loadedSnapshots()).as("snapshots on the way back").isEqualTo(loadedBefore);
    }
  }

  private void exchangeRoles() {
    SimSite former = primary;
    primary = standby;
    standby = former;
    workload.start(primary);
  }

  private void checkConvergence() {
    awaitHealthy(primary, standby);
    bystanders.get(standby).stop();
    bystanders.get(primary).finish();
    assertThat(new SimVerification(primary.cluster(), operator).findFault()).isEmpty();
    Map<String, List<String>> lists = readLists(primary);
    long nowMs = operator.wallMs();
    await(
        "the standby to catch up",
        () -> standby.reportedCutMs() > nowMs && standby.role() == SiteRole.STANDBY);
    assertThat(readLists(standby)).isEqualTo(lists);
    assertThat(standby.cluster().topology().placement())
        .isEqualTo(primary.cluster().topology().placement());
    Reply size = new Reply.Number(lists.values().stream().filter(list -> !list.isEmpty()).count());
    await("the standby to count " + size, () -> call(standby, "DBSIZE").equals(size));
    await("all copies of the standby to agree", () -> haveAllCopies(standby, lists));
    StandbyReads.check(command -> call(standby, command), lists);
    awaitRefusal(standby);
  }

  private static boolean haveAllCopies(SimSite site, Map<String, List<String>> lists) {
    for (Shard shard : site.cluster().topology().shards()) {
      List<String> own = site.keysIn(shard.slots(), site.cluster().topology().placement());
      for (CopyLocation copy : shard.copies()) {
        Map<String, List<String>> found = site.cluster().node(copy.node()).lists(shard.name(), own);
        if (own.stream().anyMatch(key -> !lists.get(key).equals(found.get(key)))) {
          return false;
        }
      }
    }
    return true;
  }

  private void awaitRefusal(SimSite site) {
    await(
        site + " to refuse writes",
        () -> call(site, "DEL", "probe").text().startsWith(ErrorCode.READONLY_SITE.prefix()));
  }

  private void change(SimSite site, SiteRequest.Kind kind, SiteRole goal) {
    site.log("is asked to " + kind);
    SiteRequest request = new SiteRequest(kind, site.cluster().topology().site().term());
    await(
        kind.toString(),
        () -> {
          site.request(request);
          return site.role() == goal;
        });
  }

  /** Reads all lists through a proxy. */
  private Map<String, List<String>> readLists(SimSite site) {
    Map<String, List<String>> lists = new TreeMap<>();
    for (String key : keys) {
      await(
          site + " to serve " + key,
          () -> {
            Reply values = call(site, "LRANGE", key, "0", "-1");
            lists.put(key, SimRespConnection.texts(values));
            return values instanceof Reply.Many;
          });
    }
    return lists;
  }

  private Reply call(SimSite site, String... command) {
    return calls.call(site.cluster().proxies().getFirst().address(), List.of(command));
  }

  private void awaitHealthy(SimSite... sites) {
    long sinceMs = scheduler.nowMs();
    await(
        "healthy clusters",
        () ->
            Stream.of(sites)
                .map(SimSite::cluster)
                .allMatch(it -> it.topology().moves().isEmpty() && it.problem(sinceMs).isEmpty()));
  }

  private void await(String what, BooleanSupplier condition) {
    long endMs = scheduler.nowMs() + TIMEOUT_MS;
    while (!condition.getAsBoolean()) {
      if (scheduler.nowMs() >= endMs) {
        throw new AssertionError(
            "timed out waiting for " + what + "; " + describe(primary) + "; " + describe(standby));
      }
      primary.work(states::put);
      standby.work(states::put);
      scheduler.runFor(STEP_MS);
    }
  }

  private String describe(SimSite site) {
    return site
        + " "
        + site.error()
        + " "
        + site.cluster().problem(scheduler.nowMs() - 2_000).orElse("is healthy");
  }
}
