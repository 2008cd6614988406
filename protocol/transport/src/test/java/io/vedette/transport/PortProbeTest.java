package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import org.junit.jupiter.api.Test;

class PortProbeTest {
  private static final InetAddress LOOPBACK = InetAddress.getLoopbackAddress();

  /** Linux refuses the bind already, so only the first assertion covers the connection there. */
  @Test
  void findsAListenerOnAllAddresses() throws IOException {
    try (ServerSocket listener = new ServerSocket(0)) {
      assertThat(PortProbe.isAccepting(LOOPBACK, listener.getLocalPort())).isTrue();
      assertThatThrownBy(() -> PortProbe.requireFree(LOOPBACK, listener.getLocalPort()))
          .isInstanceOf(BindException.class);
    }
  }

  @Test
  void findsNoListenerOnAPortThatIsOnlyBound() throws IOException {
    try (Socket bound = new Socket()) {
      bound.bind(new InetSocketAddress(LOOPBACK, 0));
      assertThat(PortProbe.isAccepting(LOOPBACK, bound.getLocalPort())).isFalse();
    }
  }
}
