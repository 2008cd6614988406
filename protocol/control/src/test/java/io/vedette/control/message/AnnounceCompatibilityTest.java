package io.vedette.control.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import org.junit.jupiter.api.Test;

/** Tests announcements whose sender does not claim that it can remove shard copies. */
class AnnounceCompatibilityTest {
  private static Announce announce(Role role) {
    Endpoint from = new Endpoint("10.0.0.1", 7000);
    return new Announce(from, "db", role, "a", 1, "10.0.0.1", 6379, 2, Topology.none().version());
  }

  private static byte[] withoutCopyRemoval(Announce announce) {
    byte[] bytes = MessageCodec.encode(announce);
    // The capacity, the presence of a client address and the zone follow the flag, one byte each.
    bytes[bytes.length - 4] = 0;
    return bytes;
  }

  @Test
  void aProxyOfThePreviousReleaseIsAccepted() {
    Announce proxy = announce(Role.PROXY);
    assertThat(MessageCodec.decode(withoutCopyRemoval(proxy))).isEqualTo(proxy);
  }

  @Test
  void aNodeOfAnOlderReleaseIsRejected() {
    assertThatThrownBy(() -> MessageCodec.decode(withoutCopyRemoval(announce(Role.NODE))))
        .hasMessageContaining("too old");
  }
}
