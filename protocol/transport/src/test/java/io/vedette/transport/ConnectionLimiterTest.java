package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.embedded.EmbeddedChannel;
import io.vedette.transport.FileDescriptorBudget.Peers;
import org.junit.jupiter.api.Test;

class ConnectionLimiterTest {
  private final FileDescriptorBudget budget = new FileDescriptorBudget(new OpenFiles(100, 1024));
  private int rejected;

  @Test
  void portsShareTheBudgetAndAProxyLeavesRoomForTheCluster() {
    EmbeddedChannel proxy = listener(Peers.CLIENTS);
    EmbeddedChannel copy = listener(Peers.CLIENTS_AND_CLUSTER);
    assertThat(connect(proxy, 800)).isEqualTo(720);
    assertThat(connect(copy, 100)).isEqualTo(64);
    assertThat(rejected).isEqualTo(80 + 36);
    proxy.<EmbeddedChannel>readInbound().close();
    assertThat(connect(copy, 2)).isOne();
  }

  private EmbeddedChannel listener(Peers peers) {
    return new EmbeddedChannel(new ConnectionLimiter(budget, peers, () -> rejected++));
  }

  /** Returns the number of connections that stay open. */
  private static int connect(EmbeddedChannel listener, int count) {
    int open = 0;
    for (int i = 0; i < count; i++) {
      EmbeddedChannel connection = new EmbeddedChannel();
      connection.deregister();
      listener.writeInbound(connection);
      open += connection.isOpen() ? 1 : 0;
    }
    return open;
  }
}
