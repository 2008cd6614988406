package io.vedette.node.proxy.client.latency;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.http.metrics.FamilyLatencies;
import io.vedette.http.metrics.MetricSet;
import io.vedette.node.proxy.local.ProxyHarness;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ReplyLatenciesTest {
  private final ProxyHarness proxy = new ProxyHarness("");
  private final ProxyHarness.FakeClient client = proxy.client();

  @BeforeEach
  void connect() {
    proxy.topology(ProxyHarness.topology(1, 1, 1));
  }

  private void get(int times) {
    for (int i = 0; i < times; i++) {
      client.send("GET a");
      proxy.accept();
      proxy.advance(20);
      proxy.link(0).reply("+OK");
    }
  }

  private String told() {
    FamilyLatencies times = new FamilyLatencies();
    proxy.core.replyLatencies().addTo(times);
    MetricSet out = new MetricSet();
    times.tell(out, "wait_seconds", "Waits");
    return new String(out.answer().body(), StandardCharsets.UTF_8);
  }

  @Test
  void sampledLatenciesAreWeightedByTheSamplingInterval() {
    get(2 * ReplyLatencies.EVERY);
    assertThat(told())
        .contains("wait_seconds_bucket{family=\"string\",le=\"0.01\"} 0\n")
        .contains("wait_seconds_bucket{family=\"string\",le=\"0.05\"} 32\n")
        .contains("wait_seconds_sum{family=\"string\"} 0.64\n");
  }

  @Test
  void waitIsNotSampled() {
    get(ReplyLatencies.EVERY - 1);
    client.send("WAIT 1 0");
    proxy.accept();
    proxy.advance(500);
    proxy.link(0).reply(":1");
    get(1);
    assertThat(told()).contains("wait_seconds_sum{family=\"string\"} 0.34\n");
  }

  @Test
  void blockingCommandsAreNotSampled() {
    get(ReplyLatencies.EVERY - 1);
    proxy.client().send("BLPOP b 0");
    proxy.accept();
    proxy.link(0).reply("+OK", "*2|$1|b|$1|x");
    assertThat(told()).doesNotContain("family");
  }
}
