package io.vedette.node.proxy.upstream;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import java.util.ArrayList;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that large commands and replies delay only their own client, and keep its order. */
class LargeRequestsTest {
  private static final String LARGE = "v".repeat(1 << 20);
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();
  private final ProxyHarness.FakeClient other = proxy.client();
  private ProxyHarness.FakeLink shared;

  @BeforeEach
  void sendARead() {
    proxy.topology(topology(1, 1, 1));
    client.send("GET a");
    proxy.accept();
    shared = proxy.link(0);
    assertThat(shared.received()).isEqualTo("GET a");
  }

  @Test
  void aLargeCommandHasItsOwnConnectionEvenAboveTheParkingLimit() {
    client.send("HSET h f " + LARGE, "HLEN h");
    assertThat(proxy.links).hasSize(1);
    shared.reply("$-1");
    proxy.accept();
    ProxyHarness.FakeLink own = proxy.links.getLast();
    other.send("GET b");
    assertThat(shared.received()).isEqualTo("GET b");
    assertThat(own.received()).hasSize(LARGE.length() + 9);
    shared.reply("$-1");
    own.reply(":1");
    assertThat(shared.received()).isEqualTo("HLEN h");
    assertThat(client.replies()).isEqualTo("$-1|:1");
  }

  @Test
  void aPostponedReadIsRepeatedOnTheNewMasterBeforeTheNextCommand() {
    client.postponed = new ArrayList<>();
    shared.reply("+" + LARGE);
    client.send("DEL a");
    other.send("GET b");
    assertThat(shared.received()).isEqualTo("GET b");
    shared.reply("$-1");
    proxy.topology(topology(1, 2, 2));
    client.postponed.getFirst().run();
    proxy.iterate();
    proxy.accept();
    assertThat(proxy.link(0).received()).isEqualTo("GET a");
    proxy.link(0).reply("+new");
    assertThat(client.replies()).isEqualTo("+new");
    assertThat(proxy.link(0).received()).isEqualTo("DEL a");
  }

  @Test
  void aReadIsNotRepeatedAfterALaterCommandHasStarted() {
    client.postponed = new ArrayList<>();
    client.send("DEL a");
    shared.reply("+" + LARGE);
    assertThat(client.postponed).isEmpty();
    assertThat(client.replies()).hasSize(LARGE.length() + 1);
  }

  @Test
  void theReadsAfterAPostponedOneAreRepeatedInOrder() {
    client.postponed = new ArrayList<>();
    client.send("STRLEN a");
    shared.reply("+" + LARGE);
    assertThat(shared.received()).endsWith("STRLEN a");
    shared.reply(":1");
    client.postponed.removeFirst().run();
    proxy.iterate();
    assertThat(shared.received()).isEqualTo("GET a");
    shared.reply("+new");
    client.postponed.removeFirst().run();
    proxy.iterate();
    shared.reply(":3");
    assertThat(client.replies()).isEqualTo("+new|:3");
  }
}
