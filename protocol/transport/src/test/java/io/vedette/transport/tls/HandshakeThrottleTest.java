package io.vedette.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

class HandshakeThrottleTest {
  private final AtomicBoolean done = new AtomicBoolean();
  private int made;

  @Test
  void passesBytesInOrderAndRemovesItselfAfterTheHandshake() {
    EmbeddedChannel channel = new EmbeddedChannel(pace());
    channel.writeInbound("hello", "key");
    assertThat(received(channel)).containsExactly("hello", "key");
    done.set(true);
    channel.writeInbound("finished");
    assertThat(received(channel)).containsExactly("finished");
    assertThat(channel.pipeline().get(HandshakeThrottle.class)).isNull();
  }

  @Test
  void deliversBufferedInputBeforeTheChannelCloses() {
    EmbeddedChannel channel = new EmbeddedChannel(pace());
    channel.pipeline().fireChannelRead("hello");
    channel.pipeline().fireChannelInactive();
    assertThat(received(channel)).containsExactly("hello");
  }

  @Test
  void encryptsAWriteBeforeTheFirstRead() {
    EmbeddedChannel channel = new EmbeddedChannel(pace());
    assertThat(made).isZero();
    channel.writeOutbound("refused");
    assertThat(made).isOne();
    assertThat(channel.<String>readOutbound()).isEqualTo("encrypted refused");
    channel.writeInbound("hello");
    assertThat(made).isOne();
  }

  private HandshakeThrottle<ChannelHandler> pace() {
    return new HandshakeThrottle<>(this::encryption, _ -> done.get());
  }

  private ChannelHandler encryption() {
    made++;
    return new ChannelOutboundHandlerAdapter() {
      @Override
      public void write(ChannelHandlerContext to, Object message, ChannelPromise promise) {
        to.write("encrypted " + message, promise);
      }
    };
  }

  private static List<Object> received(EmbeddedChannel channel) {
    channel.runPendingTasks();
    List<Object> received = new ArrayList<>();
    for (Object next = channel.readInbound(); next != null; next = channel.readInbound()) {
      received.add(next);
    }
    return received;
  }
}
