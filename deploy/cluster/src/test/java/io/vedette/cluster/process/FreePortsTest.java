package io.vedette.cluster.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class FreePortsTest {
  @Test
  void portsAreHandedOutOnce() {
    FreePorts ports = FreePorts.search();
    int first = ports.block(3);
    assertThat(ports.take(first + 2)).isFalse();
    assertThat(ports.near(first)).isGreaterThan(first + 2);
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
