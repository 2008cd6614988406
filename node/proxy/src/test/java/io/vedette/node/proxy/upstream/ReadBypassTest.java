package io.vedette.node.proxy.upstream;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.node.proxy.local.ProxyHarness.FakeLink;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReadBypassTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private FakeClient writer;
  private FakeClient reader;
  private FakeLink shared;

  @BeforeEach
  void holdAWrite() {
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    writer = proxy.client().send("SET w 1");
    reader = proxy.client();
    proxy.accept();
    shared = proxy.link(0);
    assertThat(shared.received()).isEqualTo("SET w 1");
  }

  private FakeLink awaitProbe() {
    proxy.advance(ReadBypass.DELAY_MS + 10);
    proxy.accept();
    FakeLink bypass = proxy.links.getLast();
    assertThat(bypass.received()).isEqualTo("VEDETTE NOWAIT");
    return bypass;
  }

  @Test
  void aReadPassesAnotherClientsHeldReply() {
    reader.send("GET a");
    FakeLink bypass = awaitProbe();
    bypass.reply("+OK");
    assertThat(bypass.received()).isEqualTo("GET a");
    bypass.reply("$1|x");
    assertThat(reader.replies()).isEqualTo("$1|x");
    shared.reply("+OK");
    assertThat(shared.received()).isEmpty();
  }

  @Test
  void aReadStaysInOrderWithItsClientsWrites() {
    writer.send("GET a");
    reader.send("GET b", "SET b 1");
    proxy.advance(2 * ReadBypass.DELAY_MS);
    assertThat(proxy.links.getLast()).isSameAs(shared);
  }

  @Test
  void aWriteWaitsForItsClientsReadOnTheBypass() {
    reader.send("GET a");
    FakeLink bypass = awaitProbe();
    bypass.reply("+OK");
    reader.send("SET a 1");
    shared.reply("+OK");
    assertThat(shared.received()).isEmpty();
    bypass.reply("$-1");
    assertThat(shared.received()).isEqualTo("SET a 1");
  }

  @Test
  void aReadOfAnUnconfirmedKeyReturnsWithTheReadsBehindIt() {
    reader.send("GET w", "GET a");
    awaitProbe().reply("+OK");
    proxy.links.getLast().reply("-REPLICABEHIND unconfirmed", "$3|old");
    shared.reply("+OK");
    assertThat(shared.received()).isEqualTo("GET w, GET a");
    shared.reply("$1|1", "$3|new");
    assertThat(reader.replies()).isEqualTo("$1|1|$3|new");
  }

  @Test
  void aReadReturnsWhenTheBypassIsLost() {
    reader.send("GET a");
    FakeLink bypass = awaitProbe();
    bypass.reply("+OK");
    bypass.lose();
    shared.reply("+OK");
    assertThat(shared.received()).isEqualTo("GET a");
  }

  @Test
  void aMasterThatRefusesTheBypassGetsNoReadsOnIt() {
    reader.send("GET a");
    FakeLink bypass = awaitProbe();
    bypass.reply("-ERR unknown subcommand");
    proxy.advance(2 * ReadBypass.DELAY_MS);
    assertThat(bypass.received()).isEmpty();
    shared.reply("+OK");
    assertThat(shared.received()).isEqualTo("GET a");
  }
}
