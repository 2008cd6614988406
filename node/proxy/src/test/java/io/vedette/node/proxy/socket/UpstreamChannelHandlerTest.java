package io.vedette.node.proxy.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelOutboundHandlerAdapter;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vedette.node.proxy.ProxyPorts;
import io.vedette.node.proxy.client.ClientRegistry;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxySettings;
import io.vedette.node.proxy.local.CommandCounter;
import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.local.ProxyProcessInfo;
import io.vedette.node.proxy.upstream.link.SocketOwner;
import io.vedette.node.proxy.upstream.link.UpstreamHandshake;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.transport.Transport;
import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.concurrent.atomic.LongAdder;
import org.junit.jupiter.api.Test;

class UpstreamChannelHandlerTest {
  private int deliveries;

  /** Keeps the channel open, as io_uring and TLS do for a while. */
  private static final class SlowClose extends ChannelOutboundHandlerAdapter {
    boolean isRequested;

    @Override
    public void close(ChannelHandlerContext context, ChannelPromise promise) {
      isRequested = true;
    }
  }

  @Test
  void nothingIsDeliveredOrSentAfterAFailure() {
    SlowClose close = new SlowClose();
    EmbeddedChannel channel = new EmbeddedChannel(close);
    UpstreamChannelHandler handler = new UpstreamChannelHandler(loopOf(channel), failingOwner());
    channel.pipeline().addLast(handler);
    for (int i = 0; i < 2; i++) {
      channel.writeInbound(Unpooled.copiedBuffer(">1\r\n+a\r\n", StandardCharsets.US_ASCII));
    }
    assertThat(close.isRequested).isTrue();
    assertThat(deliveries).isOne();
    handler.write(new byte[1], 0, 1);
    handler.flush();
    assertThat(channel.outboundMessages()).isEmpty();
  }

  @Test
  void aRejectedPasswordBecomesAWarning() {
    EmbeddedChannel channel = new EmbeddedChannel(new SlowClose());
    ProxyLoop loop = loopOf(channel);
    UpstreamChannelHandler handler = new UpstreamChannelHandler(loop, failingOwner());
    channel.pipeline().addLast(handler).fireChannelActive();

    channel.writeInbound(Unpooled.copiedBuffer("-WRONGPASS no\r\n", StandardCharsets.US_ASCII));

    assertThat(loop.handshake().warning().orElse("")).contains("shard-0", "'masterauth'");
  }

  private SocketOwner failingOwner() {
    ProxyHarness proxy = new ProxyHarness();
    proxy.topology(ProxyHarness.topology(1, 1, 1));
    return (SocketOwner)
        Proxy.newProxyInstance(
            getClass().getClassLoader(),
            new Class<?>[] {SocketOwner.class},
            (_, method, _) -> {
              if (method.getName().equals("target")) {
                return proxy.core.shard(0).target();
              }
              if (method.getName().startsWith("wants")) {
                return false;
              }
              if (method.getName().equals("protocol")) {
                return 2;
              }
              if (method.getName().equals("writeSetup")) {
                return 0;
              }
              if (method.getName().equals("clientName")) {
                return "proxy";
              }
              deliveries++;
              throw new IllegalStateException("planted");
            });
  }

  private static ProxyLoop loopOf(EmbeddedChannel channel) {
    ProxyConfig config = ProxyPorts.config(0, 1, "");
    ClientRegistry clients = new ClientRegistry(1);
    ProxyProcessInfo process =
        new ProxyProcessInfo(
            config,
            clients,
            "0".repeat(40),
            1,
            "nio",
            0,
            new ProxySettings(config, Map.of(), clients),
            new LongAdder(),
            new CommandCounter(),
            () -> 0);
    return new ProxyLoop(
        Transport.NIO,
        channel.eventLoop(),
        MemoryLedger.ofProcess(),
        process,
        new UpstreamHandshake("proxy", config.masterAuth(), true));
  }
}
