package io.vedette.node.proxy.sample;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class KeySamplerTest {
  private final ProxyHarness proxy = new ProxyHarness();

  @BeforeEach
  void oneShard() {
    proxy.topology(ProxyHarness.topology(1, 1, 1));
  }

  private String samples() {
    return proxy.client().send("CLIENT KEY-SAMPLES").replies();
  }

  @Test
  void samplesTheDistinctKeysAndTagsOfTransactionsAndScripts() {
    proxy.client().send("MSET x 1 y 2", "MULTI", "SET a 1", "DEL a x{b}", "PUBLISH news 1", "EXEC");
    proxy.client().send("EVAL return 2 c d e");
    assertThat(samples()).isEqualTo("*1|*2|:2|*2|*2|$1|a|$1|b|*2|$1|c|$1|d");
  }

  @Test
  void aSampleIncludesWatchedKeys() {
    ProxyHarness.FakeClient client = proxy.client();
    proxy.exchange(client, "WATCH w", 0, "+OK");
    client.send("MULTI", "SET a 1", "EXEC");
    assertThat(samples()).endsWith("*2|$1|w|$1|a");
  }

  @Test
  void aSampleOfManyLongKeysIsSmall() {
    String keys =
        IntStream.range(0, 100)
            .mapToObj(i -> "k".repeat(1000) + i)
            .collect(Collectors.joining(" "));
    proxy.client().send("EVAL return 100 " + keys);
    assertThat(samples()).hasSizeBetween(1000, 2500);
  }

  @Test
  void oldSamplesExpire() {
    proxy.client().send("MULTI", "EXEC");
    proxy.advance(KeySampler.PERIOD_MS);
    assertThat(samples()).isEqualTo("*1|*2|:1|*1|*0");
    proxy.advance(KeySampler.PERIOD_MS);
    assertThat(samples()).isEqualTo("*0");
    proxy.client().send("MULTI", "EXEC");
    assertThat(samples()).isEqualTo("*1|*2|:1|*1|*0");
  }

  @Test
  void fewCallsAreSampledAndAllAreEquallyLikely() {
    int sampled = 0;
    for (int call = 0; call < 1_000_000; call++) {
      if (proxy.registry.keySampler().tryBegin(proxy.core.nowMs()) instanceof KeySample sample) {
        sample.addKey(new byte[] {(byte) ('a' + call / 500_000 * 2 + call % 2)});
        sample.complete();
        sampled++;
      }
    }
    assertThat(sampled).isLessThan(5_000);
    for (char quarter : "abcd".toCharArray()) {
      assertThat(samples().chars().filter(c -> c == quarter).count()).isBetween(98L, 158L);
    }
  }

  @Test
  void readingTheSamplesNeedsAdminPermission() {
    proxy.client().send("ACL SETUSER app on nopass ~* +@all -@admin +@connection");
    assertThat(proxy.client().send("AUTH app x", "CLIENT KEY-SAMPLES").replies())
        .startsWith("+OK|-NOPERM");
  }

  @Test
  void eachCrossShardCallOfAPipelineCountsOnce() {
    proxy.topology(ProxyHarness.topology(2, 2, 1));
    proxy.client().send("RENAME a b", "SET a 1", "MULTI", "DEL a", "DEL b", "EXEC");
    proxy.client().send("MULTI", "DEL a", "EXEC");
    assertThat(proxy.registry.crossShardTransactions().sum()).isEqualTo(2);
  }

  @Test
  void onlyAUserWhoMayReadAllKeysGetsTheSamples() {
    assertThat(
            proxy
                .client()
                .send("ACL SETUSER u on nopass +client ~app:*", "AUTH u x", "CLIENT KEY-SAMPLES")
                .replies())
        .contains("-NOPERM CLIENT KEY-SAMPLES requires read access");
  }
}
