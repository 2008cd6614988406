package io.vedette.sentinel.api;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.control.MemberAttributes;
import io.vedette.control.MemberState;
import io.vedette.control.message.Notices;
import io.vedette.control.message.Role;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.GroupView;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.SettingOverrides;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.sentinel.backup.BackupConfig;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.sentinel.monitor.KnownMember;
import io.vedette.sentinel.monitor.QuorumCheck;
import io.vedette.sentinel.placement.KeyCheck;
import io.vedette.sentinel.view.ClusterDiagnosis;
import io.vedette.sentinel.view.FailureModel;
import io.vedette.sentinel.view.ProcessView;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.sentinel.view.SentinelViews.MasterView;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SequencedMap;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Consumer;

/** A fake sentinel with one shard, one replica and a proxy. It replies on its own thread. */
final class FakeSentinel implements SentinelControl, AutoCloseable {
  static final Endpoint PROXY = new Endpoint("127.0.0.1", 6379);
  private static final Endpoint CONTROL = new Endpoint("127.0.0.1", 9001);

  private final ExecutorService thread = Executors.newSingleThreadExecutor();
  volatile Endpoint master = new Endpoint("127.0.0.1", 7001);
  volatile Endpoint replica = new Endpoint("127.0.0.1", 7002);
  volatile FailoverResult failoverAnswer = FailoverResult.STARTED;
  volatile String failedOver = "";
  volatile String asked = "";
  volatile String copyReply = "+proper-name\r\n";
  volatile String told = "";
  volatile CompletableFuture<Void> delivery = CompletableFuture.completedFuture(null);
  volatile List<String> reconnected = List.of();
  volatile boolean hasMajority = true;
  volatile boolean shutDown;
  volatile boolean isDiagnosisBroken;

  @Override
  public void snapshot(Optional<String> name, Consumer<SentinelViews> answer) {
    thread.execute(() -> answer.accept(views()));
  }

  private SentinelViews views() {
    SequencedMap<String, MasterView> masters = new LinkedHashMap<>();
    var replicas = List.of(state(replica.toString(), replica, "slave"));
    masters.put("shard-0", new MasterView(state("shard-0", master, "master"), replicas));
    masters.put("vedette", new MasterView(state("vedette", PROXY, "master"), List.of()));
    Set<Endpoint> usable = Set.of(master);
    return new SentinelViews(
        topology(),
        masters,
        List.of(),
        new QuorumCheck(3, true, true),
        Map.of(),
        List.of("name=shard-0,status=ok,address=" + master + ",slaves=1,sentinels=3"),
        -1,
        "",
        0,
        1,
        leaving(),
        List.of(),
        KeyCheck.PASSED,
        new FailureModel(topology(), processes(), usable, usable, usable, 2),
        recovery(),
        group(),
        List.of(),
        members());
  }

  @Override
  public void masterAddress(String name, Consumer<Optional<Endpoint>> answer) {
    thread.execute(() -> answer.accept(masterAddress(name)));
  }

  @Override
  public void failover(String shard, Consumer<FailoverResult> answer) {
    failedOver = shard;
    thread.execute(() -> answer.accept(failoverAnswer));
  }

  @Override
  public void reshard(int shards, Consumer<Optional<Refusal>> answer) {
    thread.execute(
        () -> answer.accept(Optional.of(Refusal.error("no " + shards + " shards here"))));
  }

  @Override
  public void submit(OperatorRequest request, Consumer<Optional<Refusal>> answer) {
    answer.accept(Optional.of(Refusal.error("refused " + request)));
  }

  private GroupView group() {
    return new GroupView(
        List.of(new SentinelGroup.Member(CONTROL, "sentinel-1")),
        hasMajority,
        List.of(),
        List.of());
  }

  private RecoveryView recovery() {
    var copy = new RecoveryView.Holding("node-2", "running", true, 2, 700, 5);
    var shard = new RecoveryView.BlockedShard("shard-0", false, "", List.of(copy));
    return new RecoveryView(List.of(), List.of(), List.of(shard), "", List.of());
  }

  @Override
  public List<HistoryEntry> history() {
    return List.of();
  }

  @Override
  public void spreadCopies() {
    throw new AssertionError("nobody asks for that");
  }

  @Override
  public void cancelReshard() {
    throw new AssertionError("nobody asks for that");
  }

  private LeavingNodes leaving() {
    return LeavingNodes.NONE.with("node-2", 5);
  }

  @Override
  public void planRemoval(String node, Consumer<RemovalPlan> answer) {
    answer.accept(
        new RemovalPlan(
            Optional.of(Refusal.error("no such node: " + node)).filter(_ -> !node.equals("node-1")),
            leaving().with(node, 17)));
  }

  @Override
  public void reconnect(List<String> shards) {
    reconnected = shards;
  }

  @Override
  public void queryCopy(
      Endpoint copy,
      DatabaseCheck database,
      int protocol,
      byte[] command,
      Consumer<byte[]> answer) {
    asked = copy + " " + new String(command, StandardCharsets.UTF_8).replaceAll("\\s+", " ");
    thread.execute(() -> answer.accept(copyReply.getBytes(StandardCharsets.UTF_8)));
  }

  @Override
  public Map<String, String> databaseSettings() {
    return Map.of("maxmemory", "1gb");
  }

  @Override
  public BackupConfig backupConfig() {
    return new BackupConfig(Map.of(), this::databaseSettings, this::broadcastSetting);
  }

  @Override
  public BackupStatus backupStatus() {
    return BackupStatus.OFF;
  }

  @Override
  public SiteStatus siteStatus() {
    return SiteStatus.NONE;
  }

  @Override
  public Refusal requestSite(SiteRequest request) {
    return request.refusal(SiteState.INITIAL);
  }

  @Override
  public void broadcastSetting(String directive, String value) {
    told = directive + " " + value;
  }

  @Override
  public CompletableFuture<Void> deliverSettings() {
    return delivery;
  }

  @Override
  public CompletableFuture<Void> deliverUsers() {
    return delivery;
  }

  @Override
  public void removeSetting(String directive, String fallback) {
    told = "removed " + directive + " " + fallback;
  }

  @Override
  public boolean isPasswordOverridden() {
    return false;
  }

  @Override
  public Map<String, String> storedSettings() {
    return Map.of("hz", "20", "replicas", "1", SettingOverrides.PROXY_PREFIX + "maxclients", "10");
  }

  @Override
  public Map<Endpoint, Long> silentPeers() {
    return Map.of(CONTROL, 4_000L);
  }

  private List<KnownMember> members() {
    MemberAttributes node = new MemberAttributes("node-1", List.of(Role.NODE), "a", 1);
    return List.of(new KnownMember(CONTROL, 1, node, "1.2", MemberState.UNREACHABLE, 0));
  }

  @Override
  public void shutdown() {
    shutDown = true;
  }

  private Topology topology() {
    CopyLocation one = new CopyLocation("node-1", master, CONTROL);
    CopyLocation two = new CopyLocation("node-2", replica, new Endpoint("127.0.0.1", 9002));
    return new Topology(
        new TopologyVersion(3, 1),
        List.of(new Shard("shard-0", SlotSet.even(0, 1), 3, "node-1", 1L, List.of(one, two))));
  }

  private Optional<Endpoint> masterAddress(String name) {
    return switch (name) {
      case "shard-0" -> Optional.of(master);
      case "vedette" -> Optional.of(PROXY);
      default -> Optional.empty();
    };
  }

  private static SequencedMap<String, String> state(String name, Endpoint at, String flags) {
    SequencedMap<String, String> fields = new LinkedHashMap<>();
    fields.put("name", name);
    fields.put("ip", at.host());
    fields.put("port", Integer.toString(at.port()));
    fields.put("runid", "a".repeat(40));
    fields.put("flags", flags);
    fields.put("num-other-sentinels", "2");
    return fields;
  }

  private List<ProcessView> processes() {
    return List.of(
        new ProcessView(
            Role.NODE,
            "node-1",
            42,
            CONTROL,
            master,
            true,
            Optional.empty(),
            Optional.of(members().getFirst()),
            "a",
            Notices.NONE));
  }

  @Override
  public CompletableFuture<List<String>> faultTolerance(SentinelViews views) {
    return CompletableFuture.completedFuture(List.of("the loss of any one host"));
  }

  @Override
  public void close() {
    thread.shutdownNow();
  }

  @Override
  public CompletableFuture<List<Problem>> problems(SentinelViews views) {
    if (isDiagnosisBroken) {
      throw new IllegalStateException("injected failure");
    }
    return CompletableFuture.completedFuture(
        ClusterDiagnosis.of(views, backupStatus(), siteStatus(), List.of()));
  }
}
