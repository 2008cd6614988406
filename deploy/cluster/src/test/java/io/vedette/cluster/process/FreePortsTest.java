package io.vedette.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void portsAreHandedOutOnce() {
    FreePorts ports = FreePorts.search();
    int first = ports.block(3);
    assertThat(ports.take(first + 2)).isFalse();
    assertThat(ports.near(first)).isGreaterThan(first + 2);
  }

  /** A running node does not listen on the ports of the shards that a reshard will add. */
  @Test
  void aSearchSkipsTheUnusedPortsOfARunningNode() throws IOException {
    int base = FreePorts.search().block(17);
    try (var _ = new ServerSocket(base, 1, InetAddress.getLoopbackAddress());
        var control = new ServerSocket(base + 16, 1, InetAddress.getLoopbackAddress())) {
      assertThat(FreePorts.search().block(1)).matches(it -> it < base || it > base + 16);
      assertThat(FreePorts.search().near(base)).isGreaterThan(control.getLocalPort());
    }
  }

  /** Probing is not enough, because the ports stay unbound until the processes start. */
  @Test
  void concurrentSearchesGetDifferentPorts() {
    int wished = FreePorts.search().block(2);
    int port;
    try (PortReservations ours = new PortReservations();
        PortReservations theirs = new PortReservations()) {
      port = FreePorts.search(ours).near(wished);
      assertThat(FreePorts.search(theirs).near(port)).isGreaterThan(port);
    }
    try (PortReservations later = new PortReservations()) {
      assertThat(FreePorts.search(later).near(port)).isEqualTo(port);
    }
  }
}
