package io.vedette.node.subsystem.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import org.junit.jupiter.api.Test;

class MasterSocketAdapterTest {
  private static final int PIECE_BYTES = 40_000;

  private final TestInbox<MasterLink.Message> link = TestInbox.create();
  private final MasterSocketAdapter adapter = new MasterSocketAdapter(link.getRef());
  private final EmbeddedChannel socket = new EmbeddedChannel(adapter);

  /** Buffered input is processed all at once, which delays other work on the event loop. */
  @Test
  void readingFromTheMasterAppliesBackpressure() {
    int sent = 0;
    while (socket.config().isAutoRead()) {
      socket.writeInbound(Unpooled.wrappedBuffer(new byte[PIECE_BYTES]));
      sent += PIECE_BYTES;
      assertThat(sent).isLessThan(2 << 20);
    }
    int handled = 0;
    for (MasterLink.Message message : link.getAllReceived()) {
      if (message instanceof MasterLink.Received received) {
        assertThat(socket.config().isAutoRead()).isFalse();
        handled += received.length();
        adapter.handled(received);
      }
    }
    assertThat(handled).isEqualTo(sent);
    assertThat(socket.config().isAutoRead()).isTrue();
  }

  @Test
  void readTogglesAutoReadOnTheSocket() {
    adapter.read(false);
    assertThat(socket.config().isAutoRead()).isFalse();
    adapter.read(true);
    assertThat(socket.config().isAutoRead()).isTrue();
  }
}
