package io.vedette.node.proxy.replica;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.client.SessionSnapshot;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.node.proxy.local.ProxyHarness.FakeLink;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Voters;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** One shard with its master in zone a, and replicas in zones b and c. The test plays all three. */
class ReplicaReadsTest {
  private static final String BEHIND = "-REPLICABEHIND not yet";
  private static final String POSITION = "VEDETTE POSITION";

  private final ProxyHarness proxy = new ProxyHarness();
  private final FakeClient client = proxy.client();
  private FakeLink master;

  /** The replica that {@link #client} prefers, in zone c, and the other one. */
  private FakeLink replica;

  private FakeLink other;

  private static Topology topology(long epoch) {
    List<CopyLocation> copies =
        Stream.of("a", "b", "c")
            .map(zone -> new CopyLocation(zone, new Endpoint(zone, 1), new Endpoint(zone, 2), zone))
            .toList();
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), epoch, "a", 7, copies);
    return new Topology(new TopologyVersion(epoch, 1), List.of(shard));
  }

  private FakeLink linkTo(String host) {
    return proxy.links.stream()
        .filter(link -> link.target.endpoint().host().equals(host))
        .toList()
        .getLast();
  }

  private void connectToMaster() {
    proxy.topology(topology(1));
    proxy.exchange(proxy.client(), "GET warm-up", 0, "$-1");
    master = linkTo("a");
    master.received();
  }

  private void report(String settings) {
    master.reply(">2|$8|readfrom|$" + settings.length() + "|" + settings);
  }

  /** Connects to all copies, which are at offset 100. */
  private void start(String settings) {
    connectToMaster();
    report(settings);
    proxy.client().send("CLIENT READ-FROM replica", "GET warm-up");
    master.reply(position(100));
    master.reply("$-1", position(100));
    master.received();
    acceptReplicas(1, 100);
  }

  private void start() {
    start("replica 0 true majority");
  }

  private void acceptReplicas(long epoch, long offset) {
    proxy.accept();
    replica = linkTo("c");
    other = linkTo("b");
    for (FakeLink link : List.of(replica, other)) {
      assertThat(link.received()).isEqualTo("VEDETTE READER shard-0 " + epoch);
      link.reply(":" + offset);
    }
  }

  private static String position(long offset) {
    return "*2|:1|:" + offset;
  }

  private void readFromReplica() {
    client.send("GET k");
    assertThat(replica.received()).isEqualTo("GET k");
    replica.reply("+old");
    assertThat(client.replies()).isEqualTo("+old");
  }

  private void writeUpTo(long offset) {
    readFromReplica();
    client.send("SET k new");
    assertThat(master.received()).isEqualTo("SET k new, " + POSITION);
    master.reply("+OK", position(offset));
    assertThat(client.replies()).isEqualTo("+OK");
  }

  @Test
  void byDefaultASessionHasNoStateAndNoReplicaIsContacted() {
    connectToMaster();
    report("master 0 true no");
    client.send("SET k v", "GET k");
    assertThat(master.received()).isEqualTo("SET k v, GET k");
    assertThat(client.session.reads()).isNull();
    assertThat(proxy.links).containsExactly(master);
  }

  @Test
  void theConnectionOverridesTheUserAndTheUserOverridesTheDatabase() {
    start("master 0 true no default=replica");
    readFromReplica();
    client.send("CLIENT READ-FROM master", "CLIENT READ-FROM", "GET k");
    assertThat(master.received()).isEqualTo("GET k");
    master.reply("+v");
    assertThat(client.replies()).isEqualTo("+OK|$6|master|+v");
    client.send("RESET", "CLIENT READ-FROM", "CLIENT READ-FROM slave", "GET k");
    assertThat(client.replies()).startsWith("+RESET|$7|default|-ERR CLIENT READ-FROM argument");
    assertThat(master.received()).isEqualTo("GET k, " + POSITION);
  }

  @Test
  void aReadAfterAWriteRequiresTheMastersOffset() {
    start();
    writeUpTo(150);
    client.send("GET k");
    assertThat(replica.received()).isEqualTo("VEDETTE AFTER 150, GET k");
    replica.reply(":150", "+new");
    assertThat(client.replies()).isEqualTo("+new");
    readFromReplica();
    assertThat(proxy.registry.replicaReads().served().sum()).isEqualTo(3);
  }

  @Test
  void aRefusedReadIsRetriedWithAllLaterReadsOfThePipeline() {
    start();
    writeUpTo(150);
    client.send("GET k", "GET k");
    replica.received();
    replica.reply(":100", BEHIND, ":150", "+1");
    assertThat(client.replies()).isEmpty();
    assertThat(replica.received()).isEqualTo("GET k, GET k");
    replica.reply("+2", "+2");
    assertThat(client.replies()).isEqualTo("+2|+2");
  }

  @Test
  void aLaggingReplicaDelaysNoOtherClientAndTheReadFallsBack() {
    start();
    writeUpTo(150);
    client.send("GET k");
    replica.reply(":100", BEHIND);
    replica.reply(":100", BEHIND);
    FakeClient second = proxy.client().send("GET x");
    other.reply("+x");
    assertThat(second.replies()).isEqualTo("+x");
    proxy.advance(ShardReads.MAX_WAIT_MS);
    replica.reply(":100", BEHIND);
    assertThat(master.received()).isEqualTo("GET k, " + POSITION);
    master.reply("+new", position(160));
    assertThat(client.replies()).isEqualTo("+new");
    other.received();
    client.send("GET k");
    assertThat(other.received()).isEqualTo("VEDETTE AFTER 160, GET k");
  }

  @Test
  void aWriteWaitsForTheReadsBeforeIt() {
    start();
    client.send("GET k", "SET k new", "GET k");
    assertThat(master.received()).isEmpty();
    replica.reply("+old");
    assertThat(master.received()).isEqualTo("SET k new, GET k, " + POSITION);
  }

  @Test
  void aLongPipelineOfReadsReturnsToTheReplica() {
    start();
    client.send("SET k new", "GET 1", "GET 2", "GET 3", "GET 4", "GET 5");
    assertThat(master.received()).isEqualTo("SET k new, GET 1, GET 2, GET 3, GET 4, " + POSITION);
    master.reply("+OK", "+1", "+2", "+3", "+4", position(150));
    assertThat(replica.received()).isEqualTo("VEDETTE AFTER 150, GET 5");
  }

  @ParameterizedTest
  @ValueSource(strings = {"lost", "-LOADING data", "-STALEPROXY epoch", "-BUSY script"})
  void aFailedReplicaCausesNoError(String failure) {
    start();
    client.send("GET 1", "GET 2");
    if (failure.equals("lost")) {
      replica.lose();
    } else {
      replica.reply(failure);
    }
    assertThat(replica.closed).isTrue();
    assertThat(master.received()).isEqualTo("GET 1, GET 2, " + POSITION);
    master.reply("+1", "+2", position(100));
    assertThat(client.replies()).isEqualTo("+1|+2");
  }

  @Test
  void aSlowReadRunsOnceWhileNewClientsUseAnotherReplica() {
    start();
    client.send("GET slow");
    proxy.advance(300);
    proxy.client().send("GET 1");
    proxy.client().send("GET 2");
    assertThat(other.received()).isEqualTo("GET 1, GET 2");
    assertThat(replica.received()).isEqualTo("GET slow");
    assertThat(master.received()).isEmpty();
    replica.reply("+v");
    assertThat(client.replies()).isEqualTo("+v");
    readFromReplica();
  }

  @Test
  void theReadsOfASilentReplicaGoToTheMaster() {
    start();
    client.send("GET 1", "GET 2");
    proxy.advance(1_010);
    assertThat(replica.closed).isTrue();
    assertThat(master.received()).isEqualTo("GET 1, GET 2, " + POSITION);
    master.reply("+1", "+2", position(100));
    assertThat(client.replies()).isEqualTo("+1|+2");
  }

  @Test
  void aSlowHandshakeDoesNotCountAsSilence() {
    connectToMaster();
    report("replica 0 true majority");
    client.send("GET k");
    FakeLink slow = linkTo("c");
    proxy.advance(900);
    slow.accept();
    proxy.advance(900);
    assertThat(slow.closed).isFalse();
  }

  @Test
  void withoutAMasterASilentReplicaIsKeptLonger() {
    start();
    master.lose();
    proxy.advance(StalenessBound.MAX_SAMPLE_PERIOD_MS);
    client.send("GET slow");
    proxy.advance(9_000);
    assertThat(replica.closed).isFalse();
    proxy.advance(1_010);
    assertThat(replica.closed).isTrue();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  void aPipelineDoesNotPauseForReplicasThatItCannotUse(boolean areLost) {
    start();
    client.send("SET k new", "GET 1", "GET 2", "GET 3", "GET 4", "GET 5", "GET 6", "GET 7");
    master.received();
    if (areLost) {
      replica.lose();
      other.lose();
    } else {
      report("replica 0 true majority-disk");
    }
    master.reply("+OK", "+1", "+2", "+3", "+4", position(150));
    assertThat(master.received()).startsWith("GET 5, GET 6, GET 7");
  }

  @Test
  void theOffsetRequiredByOneClientDoesNotApplyToTheNextClient() {
    start();
    writeUpTo(150);
    other.lose();
    client.send("GET k");
    proxy.client().send("GET x", "GET y");
    assertThat(replica.received())
        .isEqualTo("VEDETTE AFTER 150, GET k, VEDETTE AFTER 100, GET x, GET y");
  }

  @Test
  void aLargeValueReachesTheClientUnlessAnEarlierReadWasRefused() {
    start();
    writeUpTo(150);
    String value = "v".repeat(PagedBytes.MIN_BYTES);
    byte[] bulk = ("$" + value.length() + "\r\n" + value + "\r\n").getBytes(StandardCharsets.UTF_8);
    PagedBytes large = PagedBytes.copyOf(bulk, 0, bulk.length);
    client.send("GET k", "GET large");
    replica.reply(":100", BEHIND, ":150");
    assertThat(replica.upstream.onReply(large)).isTrue();
    assertThat(client.replies()).isEmpty();
    replica.reply("+new");
    assertThat(replica.upstream.onReply(large)).isTrue();
    large.release();
    assertThat(client.replies()).isEqualTo("+new|$" + value.length() + "|" + value);
    client.send("SET k newer");
    assertThat(master.received()).startsWith("SET k newer");
  }

  @Test
  void aClientReadsFromTheMasterBeforeSwitchingReplicas() {
    start();
    readFromReplica();
    replica.lose();
    client.send("GET k");
    assertThat(other.received()).isEmpty();
    assertThat(master.received()).isEqualTo("GET k, " + POSITION);
  }

  @Test
  void readsContinueWithoutAMaster() {
    start();
    master.lose();
    for (int i = 0; i < 10; i++) {
      proxy.advance(StalenessBound.MAX_SAMPLE_PERIOD_MS);
      readFromReplica();
    }
  }

  @Test
  void anOffsetOfAnEarlierEpochIsNotRequired() {
    start();
    writeUpTo(150);
    proxy.topology(topology(2));
    assertThat(replica.closed).isTrue();
    proxy.client().send("GET warm-up");
    acceptReplicas(2, 120);
    readFromReplica();
  }

  @Test
  void aStalenessLimitRequiresARecentOffsetOfTheMaster() {
    start("replica 300 true no");
    proxy.advance(250);
    readFromReplica();
    master.reply(position(180));
    proxy.advance(60);
    client.send("GET k");
    assertThat(replica.received()).isEqualTo("VEDETTE AFTER 180, GET k");
    replica.reply(":180", "+v");
    proxy.advance(300);
    master.received();
    client.send("GET k");
    assertThat(master.received()).contains("GET k");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "HSCAN k 0",
        "PFCOUNT k",
        "TOUCH k",
        "OBJECT IDLETIME k",
        "EVAL_RO return 1 k",
        "MULTI,GET k,EXEC",
        "CLIENT TRACKING ON,GET k"
      })
  void someReadsAlwaysGoToTheMaster(String commands) {
    start();
    client.send(commands.split(","));
    assertThat(master.received()).isNotEmpty();
    assertThat(replica.received()).isEmpty();
  }

  /** Returns a new client that gets the invalidations of other connections' reads. */
  private FakeClient trackBroadcasts(String options) {
    FakeClient tracker = proxy.client().send("CLIENT TRACKING ON BCAST " + options);
    master.reply("+OK");
    assertThat(tracker.replies()).isEqualTo("+OK");
    master.received();
    return tracker;
  }

  @ParameterizedTest
  @ValueSource(strings = {"NOLOOP", "PREFIX a PREFIX user:", "PREFIX user:1 REDIRECT 1"})
  void theMasterServesKeysThatAnotherConnectionTracksByPrefix(String options) {
    start();
    trackBroadcasts(options);
    client.send("MGET k user:1");
    assertThat(replica.received()).isEmpty();
    assertThat(master.received()).startsWith("MGET k user:1");
  }

  @Test
  void replicasServeKeysOutsideTheTrackedPrefixes() {
    start();
    trackBroadcasts("PREFIX key: PREFIX j");
    readFromReplica();
  }

  @Test
  void replicasServeAPrefixAgainAfterItsLastTrackerHasLeft() {
    start();
    FakeClient first = trackBroadcasts("PREFIX k");
    FakeClient second = trackBroadcasts("PREFIX k");
    second.send("CLIENT TRACKING ON BCAST PREFIX j");
    master.reply("+OK");
    first.send("CLIENT TRACKING OFF");
    proxy.client().send("GET k");
    assertThat(replica.received() + other.received()).isEmpty();
    second.session.onClosed();
    readFromReplica();
  }

  @Test
  void confirmReadsExcludesReplicasUnlessOneReplicaMeetsThePolicy() {
    start("replica 0 false majority-disk");
    readFromReplica();
    report("replica 0 true majority-disk");
    client.send("GET k");
    assertThat(master.received()).isEqualTo("GET k");
  }

  /** Sends a read after a change of the voters, and returns the hosts that the proxy contacts. */
  private List<String> hostsContactedWith(Voters voters) {
    Shard shard = topology(1).shards().getFirst();
    for (String node : voters.outOfSync()) {
      shard =
          shard.withCopy(
              new CopyLocation(node, new Endpoint(node, 1), new Endpoint(node, 2), node));
    }
    shard = shard.withVoters(voters);
    proxy.topology(new Topology(new TopologyVersion(1, 2), List.of(shard)));
    int known = proxy.links.size();
    client.send("GET k");
    proxy.accept();
    return proxy.links.stream().skip(known).map(link -> link.target.endpoint().host()).toList();
  }

  private static Voters allVoters() {
    return topology(1).shards().getFirst().voters();
  }

  @Test
  void theSurvivingVoterServesReadsWhileTheOtherReplicaIsOutOfSync() {
    start();
    readFromReplica();
    Voters voters = new Voters(Map.of("a", 7L, "b", 8L), Set.of(), Set.of("c"));
    assertThat(hostsContactedWith(voters)).containsExactly("b");
    assertThat(master.received()).isEqualTo(POSITION + ", GET k, " + POSITION);
    master.reply(position(100), "+old", position(100));
    FakeLink survivor = linkTo("b");
    survivor.received();
    survivor.reply(":100");
    client.send("GET k");
    assertThat(survivor.received()).isEqualTo("GET k");
    assertThat(replica.received()).isEmpty();
  }

  @Test
  void aLearnerServesNoReads() {
    start();
    assertThat(hostsContactedWith(allVoters().without("b"))).containsExactly("c");
  }

  @Test
  void theMasterServesAllReadsWhileTheVotersChange() {
    start();
    assertThat(hostsContactedWith(allVoters().shrinkingTo(Set.of("a", "b")))).isEmpty();
    assertThat(master.received()).startsWith("GET k");
  }

  @Test
  void aMajorityAlsoCountsTheMembersThatAreOutOfSync() {
    start();
    Voters voters = new Voters(Map.of("a", 7L, "b", 8L), Set.of(), Set.of("c", "d", "e"));
    assertThat(hostsContactedWith(voters)).isEmpty();
  }

  @Test
  void nearestPrefersTheProxysZone() {
    proxy.core.replicas().configure("b", new ReplicaReadStats());
    start("nearest 0 true no");
    client.send("GET k");
    assertThat(other.received()).isEqualTo("GET k");
  }

  @Test
  void nearestUsesAMasterThatIsAloneInTheProxysZone() {
    proxy.core.replicas().configure("a", new ReplicaReadStats());
    start("nearest 0 true no");
    client.send("GET k");
    assertThat(master.received()).isEqualTo("GET k");
  }

  @Test
  void afterATakeoverTheModeIsKeptAndTheFirstReadGoesToTheMaster() {
    start("master 0 true no");
    client.send("CLIENT READ-FROM replica");
    FakeClient successor = proxy.client();
    SessionSnapshot.of(SessionSnapshot.capture(client.session).toBytes())
        .restoreInto(successor.session, client.session.info().account());
    successor.send("GET k");
    assertThat(master.received()).isEqualTo("GET k, " + POSITION);
  }

  @Test
  void aReadAfterALongIdleTimeGoesToTheMaster() {
    start();
    readFromReplica();
    proxy.advance(60_000);
    master.received();
    client.send("GET k");
    assertThat(replica.received()).isEmpty();
    assertThat(master.received()).contains("GET k");
  }
}
