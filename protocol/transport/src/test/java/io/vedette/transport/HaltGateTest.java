package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vedette.runtime.process.EmbeddedContext;
import io.vedette.runtime.process.MemberFaults;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class HaltGateTest {
  private final EmbeddedContext member = new EmbeddedContext("node-1", Map.of());
  private final MemberFaults faults = member.faults();
  private final List<Object> received = new ArrayList<>();
  private final EmbeddedChannel channel =
      new EmbeddedChannel(
          new HaltGate(member),
          new ChannelInboundHandlerAdapter() {
            @Override
            public void channelRead(ChannelHandlerContext context, Object message) {
              ByteBuf bytes = (ByteBuf) message;
              received.add(bytes.readInt());
              bytes.release();
            }

            @Override
            public void userEventTriggered(ChannelHandlerContext context, Object event) {
              received.add(event);
            }
          });

  private void heal() {
    faults.heal();
    channel.runPendingTasks();
  }

  @Test
  void anIsolatedMembersTrafficArrivesInOrderAfterHealing() {
    faults.isolate();
    channel.writeInbound(Unpooled.copyInt(1));
    channel.pipeline().fireUserEventTriggered("end");
    channel.writeAndFlush("first");
    ChannelFuture connected = channel.connect(new InetSocketAddress(1));
    assertThat(received).isEmpty();
    assertThat(channel.outboundMessages()).isEmpty();
    assertThat(connected.isDone()).isFalse();

    faults.heal();
    channel.pipeline().fireChannelRead(Unpooled.copyInt(2));
    channel.writeAndFlush("second");
    channel.runPendingTasks();
    assertThat(received).containsExactly(1, "end", 2);
    assertThat(channel.outboundMessages()).containsExactly("first", "second");
    assertThat(connected.isSuccess()).isTrue();
  }

  @Test
  void aDelayHoldsOnlyOutputAndAppliesBackpressure() {
    faults.delay(Duration.ofMinutes(1));
    channel.writeInbound(Unpooled.copyInt(1));
    channel.writeAndFlush(Unpooled.wrappedBuffer(new byte[1 << 20]));
    assertThat(received).containsExactly(1);
    assertThat(channel.outboundMessages()).isEmpty();
    assertThat(channel.isWritable()).isFalse();

    heal();
    assertThat(channel.outboundMessages()).hasSize(1);
    assertThat(channel.isWritable()).isTrue();
  }

  @Test
  void aCloseFollowsTheHeldOutputAndEndsTheInput() {
    faults.isolate();
    channel.writeInbound(Unpooled.copyInt(1));
    channel.writeAndFlush("last");
    channel.pipeline().close();
    assertThat(channel.isOpen()).isTrue();

    heal();
    assertThat(received).isEmpty();
    assertThat(channel.outboundMessages()).containsExactly("last");
    assertThat(channel.isOpen()).isFalse();
  }

  @Test
  void aResetByThePeerDiscardsTheHeldTraffic() {
    faults.isolate();
    ByteBuf output = Unpooled.copyInt(2);
    channel.writeInbound(Unpooled.copyInt(1));
    channel.writeAndFlush(output);
    channel.unsafe().close(channel.voidPromise());
    channel.runPendingTasks();
    assertThat(output.refCnt()).isZero();
    heal();
    assertThat(received).isEmpty();
    assertThat(channel.outboundMessages()).isEmpty();
  }

  @Test
  void tooMuchInputBreaksTheConnectionInsteadOfLeavingAGap() {
    faults.isolate();
    channel.writeInbound(Unpooled.wrappedBuffer(new byte[HeldTraffic.MAX_INPUT_BYTES]));
    channel.writeInbound(Unpooled.copyInt(1));
    assertThat(channel.isOpen()).isTrue();

    heal();
    assertThat(received).isEmpty();
    assertThat(channel.isOpen()).isFalse();
  }
}
