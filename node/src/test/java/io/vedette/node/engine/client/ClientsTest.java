package io.vedette.node.engine.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.auth.login.Authenticator;
import io.vedette.node.engine.TestPeer;
import io.vedette.node.stats.CopyStats;
import io.vedette.protocol.command.CommandTable;
import io.vedette.store.client.OutputBufferLimit;
import io.vedette.store.client.OutputLimits;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class ClientsTest {
  private static final String HERE = "127.0.0.1:5000";
  private static final String ELSEWHERE = "10.1.2.3:5000";

  private final ClientPolicy policy = new ClientPolicy();
  private final Authenticator authenticator = new Authenticator(new Users(), new AuthRateLimiter());
  private final CopyStats stats = new CopyStats(CommandTable.standard());
  private final Clients clients = new Clients(policy, authenticator, stats);
  private long nextId;

  @Test
  void rejectsAClientAboveMaxclients() {
    policy.maxClients = 1;
    assertThat(connect(HERE).sent).isEmpty();
    TestPeer second = connect(HERE);
    assertThat(second.sent).isEqualTo("-ERR max number of clients reached\r\n");
    assertThat(second.closed).isTrue();
    assertThat(second.client.session().closeAfterReply()).isTrue();
    assertThat(clients.count()).isEqualTo(1);
    assertThat(stats.rejectedConnections()).isEqualTo(1);
  }

  @Test
  void protectedModeRejectsRemoteClientsUntilAPasswordIsSet() {
    policy.protectedMode = true;
    assertThat(connect(ELSEWHERE).sent).startsWith("-DENIED Redis is running in protected mode");
    assertThat(connect("[fd00::2]:5000").closed).isTrue();
    assertThat(connect(HERE).closed).isFalse();
    assertThat(connect("[::1]:5000").closed).isFalse();
    authenticator.password("secret");
    assertThat(connect(ELSEWHERE).closed).isFalse();
    authenticator.password("");
    policy.protectedMode = false;
    assertThat(connect(ELSEWHERE).closed).isFalse();
  }

  @Test
  void closesIdleClientsOnceATimeoutIsSet() {
    TestPeer idle = connect(HERE);
    TestPeer replica = connect(HERE);
    replica.client.session().kind(ClientKind.REPLICA);
    TestPeer monitor = connect(HERE);
    monitor.client.session().setMonitor(true);
    TestPeer blocked = connect(HERE);
    clients.block(blocked.client.session());
    clients.closeIdleAndSlow(1_000_000);
    assertThat(idle.aborted).isFalse();
    policy.timeoutMs = 1000;
    clients.closeIdleAndSlow(1000);
    assertThat(idle.aborted).isFalse();
    clients.closeIdleAndSlow(1001);
    assertThat(idle.aborted).isTrue();
    assertThat(replica.aborted).isFalse();
    assertThat(blocked.aborted).isFalse();
    assertThat(monitor.aborted).isFalse();
  }

  @Test
  void aKilledClientIsRemovedBeforeItsConnectionCloses() {
    List<Session> left = new ArrayList<>();
    clients.onLeave(left::add);
    TestPeer killed = connect(HERE);
    TestPeer other = connect(HERE);
    clients.kill(killed.client.session());
    assertThat(killed.aborted).isTrue();
    assertThat(killed.client.isGone()).isTrue();
    assertThat(left).containsExactly(killed.client.session());
    assertThat(clients.sessions()).containsExactly(other.client.session());
    clients.onDisconnected(killed.client);
    assertThat(clients.count()).isEqualTo(1);
    assertThat(other.aborted).isFalse();
  }

  @Test
  void closesClientsOverTheOutputBufferLimit() {
    OutputBufferLimit limit = new OutputBufferLimit(1000, 100, 5000);
    policy.outputLimits = new OutputLimits(limit, OutputBufferLimit.REPLICA, limit);
    TestPeer hard = connect(HERE);
    hard.untaken = 1001;
    clients.closeIfTooSlow(hard.client, 0);
    assertThat(hard.aborted).isTrue();
    TestPeer soft = connect(HERE);
    soft.untaken = 500;
    clients.closeIdleAndSlow(0);
    clients.closeIdleAndSlow(5000);
    assertThat(soft.aborted).isFalse();
    clients.closeIdleAndSlow(5001);
    assertThat(soft.aborted).isTrue();
  }

  private TestPeer connect(String address) {
    TestPeer peer = new TestPeer(++nextId, address);
    clients.onConnected(peer.client);
    return peer;
  }
}
