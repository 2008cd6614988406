package io.vedette.node.proxy.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.ProxyPorts;
import java.io.IOException;
import org.junit.jupiter.api.Test;

class ProxyPortTakeoverTest {
  @Test
  void bindingThePortDoesNotCompleteATakeover() throws IOException {
    try (ProxyPort port = ProxyPorts.create(0, 1, "")) {
      port.listenForTakeover();
      assertThat(port.isListening()).isFalse();
      port.markListening();
      assertThat(port.isListening()).isTrue();
    }
  }
}
