package io.vedette.node.proxy.upstream;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.node.proxy.local.ProxyHarness.FakeLink;
import io.vedette.node.proxy.upstream.link.ReconnectBackoff;
import io.vedette.node.proxy.upstream.link.ShardConnection;
import io.vedette.node.proxy.upstream.link.UpstreamHeartbeat;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.topology.Topology;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Events that reach an upstream connection while it is still handling an earlier one. */
class UpstreamTransitionsTest {
  private static final String READONLY = "-READONLY The lease has expired";

  private final ProxyHarness proxy = new ProxyHarness();
  private final FakeClient client = proxy.client();

  @BeforeEach
  void oneShard() {
    proxy.topology(topology(1, 1, 1));
  }

  @Test
  void aNewEpochDuringTheFirstHandshakeReplacesTheSocket() {
    client.send("SET a 1");
    FakeLink first = proxy.link(0);
    newEpoch(2);
    assertThat(first.closed).isTrue();
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SET a 1");
  }

  @Test
  void aNewEpochDuringARepeatedHandshakeKeepsTheSocket() {
    FakeLink link = rehandshakeAfterAWrite();
    newEpoch(3);
    link.accept();
    assertThat(link.received()).as("the accepted handshake was for epoch 2").isEmpty();
    assertThat(link.target.epoch()).isEqualTo(3);
    link.accept();
    assertThat(link.received()).isEqualTo("GET a");
    assertThat(hasLostWrites()).isFalse();
  }

  @Test
  void aTemporarilyRefusedHandshakeIsRepeatedOnTheSameSocket() {
    FakeLink link = rehandshakeAfterAWrite();
    link.refuse();
    proxy.advance(ReconnectBackoff.LAST_RETRY_MS);
    proxy.accept();
    assertThat(link.received()).isEqualTo("GET a");
    assertThat(hasLostWrites()).isFalse();
  }

  @Test
  void aBlockedCommandSurvivesAMasterThatIsSlowAfterANewEpoch() {
    ProxyHarness patient = ProxyHarness.withParkTimeout(10_000);
    patient.topology(topology(1, 1, 1));
    FakeClient worker = patient.client();
    worker.send("BLPOP a 0");
    patient.accept();
    FakeLink link = patient.link(0);
    link.reply("+OK", "+WAITING");
    patient.topology(topology(1, 2, 1));
    patient.client().send("GET b");
    patient.advance(4_000);
    assertThat(link.closed).isFalse();

    link.accept();
    link.reply(">3|$4|wait|:1|+served");
    assertThat(worker.replies()).isEqualTo("+served");
  }

  @Test
  void aRepeatedHandshakeThatTimesOutLosesUnconfirmedWrites() {
    FakeLink link = rehandshakeAfterAWrite();
    proxy.advance(ShardConnection.CONNECT_TIMEOUT_MS / 2);
    proxy.client().send("GET b");
    assertThat(link.closed).isFalse();
    proxy.advance(ShardConnection.CONNECT_TIMEOUT_MS / 2 + 10);
    assertThat(link.closed).isTrue();
    assertThat(hasLostWrites()).isTrue();
  }

  @Test
  void aMasterWhoseHandshakesAreAllSlowIsReached() {
    ProxyHarness patient = ProxyHarness.withParkTimeout(10_000);
    patient.topology(topology(1, 1, 1));
    patient.client().send("GET a");
    patient.advance(3 * ShardConnection.CONNECT_TIMEOUT_MS + 500);
    FakeLink third = patient.link(0);
    patient.advance(3 * ShardConnection.CONNECT_TIMEOUT_MS);
    assertThat(patient.links).hasSize(3);
    third.accept();
    assertThat(third.received()).isEqualTo("GET a");

    third.lose();
    FakeLink fourth = patient.link(0);
    patient.advance(ShardConnection.CONNECT_TIMEOUT_MS + 10);
    assertThat(fourth.closed).as("a success restores the short timeout").isTrue();
  }

  @Test
  void aFailedFirstHandshakeDoesNotLoseWritesOfOtherConnections() {
    send("SET a 1").reply("+OK");
    proxy.client().send("HELLO 3", "GET a");
    assertThat(proxy.links).hasSize(2);
    proxy.link(0).lose();
    assertThat(hasLostWrites()).isFalse();
  }

  @Test
  void aStalledConnectionRepeatsTheHandshakeAfterANewEpoch() {
    FakeLink link = send("SET a 1");
    proxy.advance(UpstreamConnection.STALL_MS + 5);
    client.send("SET b 2");
    assertThat(proxy.core.shard(0).awaitsMaster()).isFalse();
    newEpoch(2);
    assertThat(proxy.core.shard(0).awaitsMaster()).isTrue();
    link.reply("+OK");
    assertThat(link.received()).as("a late reply does not replace the handshake").isEmpty();
    link.accept();
    assertThat(link.received()).isEqualTo("SET b 2");
    assertThat(proxy.core.bufferLimit().bytes()).isZero();
  }

  @Test
  void aStalledConnectionStillQueuesInternalRequests() {
    FakeLink link = send("SET a 1");
    proxy.advance(UpstreamConnection.STALL_MS + 5);
    client.send("SET b 2");
    proxy.core.shard(0).sendOnAllConnections(UpstreamHeartbeat.PING);
    link.reply("+OK");
    assertThat(link.received()).isEqualTo("SET b 2, PING");
  }

  @Test
  void aRefusedConnectionDrainsWhenTheMasterChanges() {
    FakeLink old = send("SET a 1", "SET b 2");
    old.reply(READONLY);
    proxy.topology(topology(1, 2, 2));
    assertThat(old.closed).isFalse();
    old.reply(READONLY);
    assertThat(old.closed).isTrue();
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SET a 1, SET b 2");
  }

  @Test
  void aSecondMasterChangeEndsDraining() {
    FakeLink old = send("SET a 1");
    proxy.topology(topology(1, 2, 2));
    assertThat(old.closed).isFalse();
    proxy.topology(topology(1, 3, 3));
    assertThat(old.closed).isTrue();
    assertThat(client.replies()).startsWith("-UNKNOWN ");
  }

  @Test
  void refusalsAndNewEpochsDoNotExtendDraining() {
    FakeLink old = send("SET a 1", "SET b 2");
    proxy.advance(100);
    proxy.topology(topology(1, 2, 2));
    proxy.advance(UpstreamConnection.DRAIN_TIMEOUT_MS - 5);
    old.reply(READONLY);
    proxy.topology(topology(1, 3, 2));
    assertThat(old.closed).isFalse();
    proxy.advance(5);
    assertThat(old.closed).isTrue();
  }

  @Test
  void aStalledConnectionDrainsThroughSeveralHandovers() {
    FakeLink old = send("SET a 1");
    proxy.advance(UpstreamConnection.STALL_MS + 5);
    client.send("SET b 2");
    handOver(2);
    proxy.advance(2 * UpstreamConnection.DRAIN_TIMEOUT_MS);
    handOver(3);
    assertThat(old.received()).isEqualTo("PING");
    old.reply("+OK", READONLY);
    assertThat(old.closed).isTrue();
    assertThat(client.replies()).isEqualTo("+OK");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SET b 2");
  }

  @Test
  void aMasterThatFallsSilentAfterAHandoverFailsNoParkedCommand() {
    send("SET a 1");
    handOver(2);
    client.send("SET b 2");
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS / 2 + 5);
    assertThat(client.replies()).startsWith("-UNKNOWN ");
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("SET b 2");
  }

  @Test
  void aRepeatableCommandDoesNotWaitForAMasterThatIsCutOffDuringAHandover() {
    FakeLink old = send("GET a");
    handOver(2);
    assertThat(old.closed).isFalse();
    proxy.advance(UpstreamConnection.DRAIN_TIMEOUT_MS + 10);
    assertThat(old.closed).isTrue();
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("GET a");
  }

  @Test
  void aPopThatFollowsTheReportOfACanceledHandoverIsDelivered() {
    client.send("BLPOP a 0");
    proxy.accept();
    FakeLink old = proxy.link(0);
    old.reply("+OK", "+WAITING");
    handOver(3);
    old.reply(">2|$8|handover|:1");
    assertThat(old.closed).isFalse();
    old.reply(">3|$4|wait|:1|*2|$1|a|$1|x", READONLY);
    assertThat(client.replies()).isEqualTo("*2|$1|a|$1|x");
    assertThat(old.closed).isTrue();
  }

  @Test
  void theReportOfACanceledHandoverDoesNotProveThatNothingWasPopped() {
    client.send("BLPOP a 0");
    proxy.accept();
    FakeLink old = proxy.link(0);
    old.reply("+OK", "+WAITING");
    newEpoch(2);
    handOver(3);
    old.reply(">2|$8|handover|:1");
    old.lose();
    assertThat(client.replies()).startsWith("-UNBLOCKED");
  }

  @Test
  void aSocketThatEndsWhileDrainingAfterAHandoverLosesNoWrites() {
    FakeLink old = send("SET a 1");
    old.reply("+OK");
    client.send("WAIT 1 0");
    old.reply("+OK", ">2|$8|handover|:1");
    handOver(2);
    old.lose();
    assertThat(hasLostWrites()).isFalse();
  }

  @Test
  void aBlockedCommandFollowsAHandoverRightAfterANewEpoch() {
    client.send("BLPOP a 0");
    proxy.accept();
    FakeLink old = proxy.link(0);
    old.reply("+OK", "+WAITING");
    newEpoch(2);
    old.reply(">2|$8|handover|:2", ">3|$4|wait|:1|-UNBLOCKED force unblock");
    assertThat(client.replies()).isEmpty();
    handOver(3);
    proxy.accept();
    assertThat(proxy.link(0).received()).endsWith("BLPOP a 0");
  }

  @Test
  void lateEventsOfAReplacedSocketAreIgnored() {
    FakeLink old = rehandshakeAfterAWrite();
    proxy.topology(topology(1, 3, 2));
    FakeLink current = proxy.link(0);
    old.upstream.onReady(old);
    old.upstream.onStillRefused(old);
    old.upstream.onConnectFailed(old);
    old.upstream.onSocketLost(old);
    proxy.iterate();
    assertThat(current.received()).isEmpty();
    current.accept();
    assertThat(current.received()).isEqualTo("GET a");
  }

  /** A dropped connection is not notified of new epochs, so it finds out from the handshake. */
  @Test
  void aClosedConnectionReconnectsAndRepeatsAnOutdatedHandshake() {
    ShardState shard = proxy.core.shard(0);
    UpstreamConnection upstream = shard.takeWatchUpstream(null, 2, null);
    shard.dropWatchUpstream(upstream);
    upstream.addInternal(Kind.PROBE, UpstreamHeartbeat.PING);
    proxy.iterate();
    FakeLink link = proxy.link(0);
    newEpoch(2);
    link.accept();
    assertThat(link.received()).isEmpty();
    link.accept();
    assertThat(link.received()).isEqualTo("PING");
  }

  /** Sends commands over a new socket and leaves them in flight. */
  private FakeLink send(String... commands) {
    client.send(commands);
    proxy.accept();
    FakeLink link = proxy.link(0);
    assertThat(link.received()).isEqualTo(String.join(", ", commands));
    return link;
  }

  /** Leaves an unconfirmed write, a parked GET and an unanswered handshake for epoch 2. */
  private FakeLink rehandshakeAfterAWrite() {
    FakeLink link = send("SET a 1");
    link.reply("+OK");
    newEpoch(2);
    client.send("GET a");
    assertThat(link.isRepeatingHandshake).isTrue();
    return link;
  }

  private void handOver(int epoch) {
    Topology next = topology(1, epoch, epoch);
    proxy.topology(next.with(next.shards().getFirst().withLosslessSinceEpoch(1)));
  }

  private void newEpoch(long epoch) {
    proxy.topology(topology(1, epoch, 1));
  }

  private boolean hasLostWrites() {
    return client.session.written().hasLost(proxy.core.shard(0));
  }
}
