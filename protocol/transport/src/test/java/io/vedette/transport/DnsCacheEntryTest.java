package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.InetAddress;
import org.junit.jupiter.api.Test;

class DnsCacheEntryTest {
  private static final InetAddress FIRST = InetAddress.ofLiteral("192.0.2.1");
  private static final InetAddress SECOND = InetAddress.ofLiteral("192.0.2.2");

  private final DnsCacheEntry known = new DnsCacheEntry();

  @Test
  void refreshesAnAddressAtMostOncePerSecond() {
    assertThat(known.tryBeginLookup(0)).isTrue();
    assertThat(known.tryBeginLookup(1)).as("while the answer is due").isFalse();
    known.onFound(FIRST, 2);
    assertThat(known.timeoutMs(1_001)).isZero();
    assertThat(known.tryBeginLookup(1_001)).isFalse();
    assertThat(known.tryBeginLookup(1_002)).isTrue();
    assertThat(known.timeoutMs(1_002)).isEqualTo(DnsCacheEntry.GRACE_MS);
    known.onFound(SECOND, 1_003);
    assertThat(known.last()).contains(SECOND);
  }

  @Test
  void keepsTheLastAddressWhenDnsFails() {
    known.tryBeginLookup(0);
    known.onFound(FIRST, 0);
    known.tryBeginLookup(5_000);
    assertThat(known.timeoutMs(5_010)).isEqualTo(DnsCacheEntry.GRACE_MS - 10);
    assertThat(known.timeoutMs(5_060)).as("nobody waits for a silent name server twice").isZero();
    known.onMissing(15_000);
    assertThat(known.last()).contains(FIRST);
    assertThat(known.timeoutMs(15_001)).isZero();
  }

  @Test
  void retriesAFailedLookupSoon() {
    known.tryBeginLookup(0);
    assertThat(known.timeoutMs(0)).isEqualTo(DnsCacheEntry.LIMIT_MS);
    known.onMissing(1);
    assertThat(known.last()).isEmpty();
    assertThat(known.timeoutMs(2)).as("it fails at once").isZero();
    assertThat(known.tryBeginLookup(100)).isFalse();
    assertThat(known.tryBeginLookup(201)).isTrue();
  }
}
