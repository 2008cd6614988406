package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.world.ReplyReader;
import io.vedette.tests.simulation.world.SimChannel;
import io.vedette.tests.simulation.world.SimEventLoop;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.transport.OutboundHandler;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Locale;
import java.util.SplittableRandom;

/**
 * Sends one deep pipeline over a bounded socket, reads at its own pace, and checks each reply. It
 * reads large values that never change, and increments counters of its own.
 */
final class PipeliningClient extends ChannelInboundHandlerAdapter implements OutboundHandler {
  private static final int PIPELINE_BYTES = 1 << 20;
  private static final int COUNTERS = 3;

  private final SimProcess host;
  private final SplittableRandom random;
  private final String name;
  private final ByteArrayOutputStream requests = new ByteArrayOutputStream();
  private final Deque<String> expected = new ArrayDeque<>();
  private final ReplyReader reader = new ReplyReader();
  private final int maxReadPauseUs;
  private final boolean writesFirst;
  private final Channel channel;
  private boolean mayBeClosed;

  PipeliningClient(SimEventLoop loop, Endpoint proxy, String name, List<String> values) {
    this.host = loop.process();
    this.random = host.scheduler().random();
    this.name = name;
    this.maxReadPauseUs = host.scheduler().pick(List.of(1, 5_000, 30_000));
    this.writesFirst = random.nextBoolean();
    drawCommands(values);
    this.channel = SimChannel.connect(loop, proxy, this);
    channel.config().setAutoRead(false);
  }

  private void drawCommands(List<String> values) {
    // The proxy can postpone the reads of a client that does not write.
    int incrementPercent = host.scheduler().pick(List.of(0, 50, 99));
    int[] counters = new int[COUNTERS];
    for (int bytes = 0; bytes < PIPELINE_BYTES; bytes += expected.getLast().length()) {
      if (random.nextInt(100) < incrementPercent) {
        int counter = random.nextInt(COUNTERS);
        add(":" + ++counters[counter], "INCR", name + ":" + counter);
      } else {
        int key = random.nextInt(values.size());
        String value = values.get(key);
        if (incrementPercent > 0 && random.nextBoolean()) {
          add("+OK", "SET", "value:" + key, value);
        }
        add("$" + value.length() + "\r\n" + value, "GET", "value:" + key);
      }
    }
  }

  private void add(String reply, String... command) {
    requests.writeBytes(CommandText.of(command));
    expected.add(reply + "\r\n");
  }

  boolean isFinished() {
    return !channel.isOpen();
  }

  /** Closes the connection, whatever is still unanswered. */
  void disconnect() {
    mayBeClosed = true;
    channel.close();
  }

  @Override
  public void channelActive(ChannelHandlerContext context) {
    ChannelFuture sent = context.writeAndFlush(Unpooled.wrappedBuffer(requests.toByteArray()));
    if (writesFirst) {
      sent.addListener(_ -> context.read());
    } else {
      context.read();
    }
  }

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) {
    for (byte[] bytes : reader.read(ByteBufUtil.getBytes((ByteBuf) message))) {
      String reply = new String(bytes, StandardCharsets.US_ASCII);
      String wanted = expected.remove();
      if (!reply.equals(wanted)) {
        throw new AssertionError(
            String.format(Locale.ROOT, "%s got %.200s instead of %.40s", this, reply, wanted));
      }
    }
    if (expected.isEmpty()) {
      disconnect();
    } else {
      host.schedule(random.nextInt(maxReadPauseUs), context::read);
    }
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    assertThat(mayBeClosed).withFailMessage("The proxy disconnected %s", this).isTrue();
  }

  @Override
  public void onConnectFailed(String reason) {
    assertThat(mayBeClosed).withFailMessage(reason).isTrue();
  }

  @Override
  public String toString() {
    return name + " (" + expected.size() + " unanswered, writes first: " + writesFirst + ")";
  }
}
