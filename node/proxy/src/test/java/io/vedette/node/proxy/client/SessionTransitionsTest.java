package io.vedette.node.proxy.client;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.node.proxy.local.ProxyHarness.FakeLink;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * The orders in which a session can close. The client watches a key, so that the release of its
 * resources is visible: it closes the dedicated upstream connection.
 */
class SessionTransitionsTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final FakeClient client = proxy.client();
  private final ProxySession session = client.session;
  private FakeLink upstream;

  @BeforeEach
  void watchAKey() {
    proxy.topology(topology(1, 1, 1));
    proxy.exchange(client, "WATCH a", 0, "+OK");
    upstream = proxy.link(0);
    upstream.received();
    client.replies();
  }

  @Test
  void quitDeliversEarlierRepliesAndDropsLaterCommands() {
    client.send("GET a", "QUIT", "SET a 1");
    assertThat(upstream.received()).isEqualTo("GET a");
    assertThat(client.closed).isFalse();
    assertThat(session.supportsHandoff()).isFalse();
    upstream.reply("$-1");
    assertThat(client.replies()).isEqualTo("$-1|+OK");
    assertThat(client.closed).isTrue();
    client.leave();
    assertThat(upstream.closed).isTrue();
  }

  @Test
  void aCloseBeforeTheEndOfInputDropsPausedCommands() {
    sendPaused("SET a 1");
    client.leave();
    unpause();
    assertThat(upstream.received()).isEmpty();
    assertThat(upstream.closed).isTrue();
  }

  @Test
  void aCloseAfterTheEndOfInputRunsPausedCommands() {
    sendPaused("PING", "SET a 1");
    disconnectAfterEndOfInput();
    unpause();
    assertThat(upstream.received()).isEqualTo("SET a 1");
    session.closeAfterReplies();
    assertThat(upstream.closed).isFalse();
    upstream.reply("+OK");
    assertThat(upstream.closed).isTrue();
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void quitStopsTheCommandsOfADisconnectedClient() {
    sendPaused("SET a 1", "QUIT", "SET a 2");
    disconnectAfterEndOfInput();
    unpause();
    assertThat(upstream.received()).isEqualTo("SET a 1");
    upstream.reply("+OK");
    assertThat(upstream.closed).isTrue();
  }

  @Test
  void aClosingSessionWaitsForItsLastReplyAfterADisconnect() {
    client.send("SET a 1", "QUIT");
    disconnectAfterEndOfInput();
    session.closeAfterReplies();
    assertThat(upstream.closed).isFalse();
    upstream.reply("+OK");
    assertThat(upstream.closed).isTrue();
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void aDisconnectedSessionClosesWhenItsCommandBlocks() {
    client.send("BLPOP a 0");
    disconnectAfterEndOfInput();
    assertThat(upstream.closed).isFalse();
    upstream.reply("+OK", "+WAITING");
    assertThat(upstream.closed).isTrue();
    assertThat(client.replies()).isEmpty();
  }

  @Test
  void aProtocolErrorFollowsTheRepliesOfPausedCommands() {
    sendPaused("GET a");
    session.input.onProtocolError("Protocol error: invalid bulk length");
    unpause();
    assertThat(client.closed).isFalse();
    upstream.reply("$-1");
    assertThat(client.replies()).isEqualTo("$-1|-ERR Protocol error: invalid bulk length");
    assertThat(client.closed).isTrue();
  }

  @Test
  void aClosedSessionIsNotReopenedByLateEvents() {
    client.leave();
    session.closeAfterReplies();
    session.closeNow();
    disconnectAfterEndOfInput();
    client.send("PING", "SET a 1");
    assertThat(client.replies()).isEmpty();
    assertThat(proxy.links).containsExactly(upstream);
  }

  private void sendPaused(String... commands) {
    client.writable = false;
    client.send(commands);
    assertThat(session.input.isPaused()).isTrue();
  }

  private void unpause() {
    client.writable = true;
    session.onWritable();
    proxy.iterate();
  }

  private void disconnectAfterEndOfInput() {
    session.onInputEnded();
    client.leave();
    proxy.iterate();
  }
}
