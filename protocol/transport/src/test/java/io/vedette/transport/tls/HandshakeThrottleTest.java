package io.vedette.transport.tls;

import static io.vedette.transport.tls.HandshakeQueue.MAX_SIGNER_TASKS;
import static io.vedette.transport.tls.HandshakeThrottle.TIMEOUT_SECONDS;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelDuplexHandler;
import io.netty.channel.ChannelHandler;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelPromise;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

class HandshakeThrottleTest {
  private static final String HELLO = record("hello");

  private final EmbeddedChannel loop = new EmbeddedChannel();
  private final Queue<Runnable> signer = new ArrayDeque<>();
  private final HandshakeThrottle.Queues queues =
      new HandshakeThrottle.Queues(
          new HandshakeQueue(loop.eventLoop(), signer::add),
          new HandshakeQueue(loop.eventLoop(), Runnable::run));

  @Test
  void passesBytesInOrderAndRemovesItselfAfterTheHandshake() {
    Client client = new Client().send(HELLO).send("key");
    assertThat(client.received).containsExactly(HELLO, "key");
    client.send("finished");
    assertThat(client.received).endsWith("finished");
    assertThat(client.channel.pipeline().get(HandshakeThrottle.class)).isNull();
    sign();
    assertThat(client.isOpenAfter(2 * TIMEOUT_SECONDS)).isTrue();
  }

  @Test
  void deliversBufferedInputBeforeTheChannelCloses() {
    Client client = new Client().send(HELLO);
    client.channel.pipeline().fireChannelRead(bytes("finished")).fireChannelInactive();
    assertThat(client.received).containsExactly(HELLO, "finished");
  }

  @Test
  void neverPassesInputWithoutTheTlsHandler() {
    Client client = new Client();
    client
        .channel
        .pipeline()
        .fireChannelRead(bytes("FLUSHALL\r\n"))
        .fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    runLoop();
    assertThat(client.channel.inboundMessages()).isEmpty();
    assertThat(client.channel.isOpen()).isFalse();
  }

  @Test
  void theEndOfInputWaitsForTheSignerAndClosesAnIncompleteHandshake() {
    Client client = new Client().send(HELLO);
    client.channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
    assertThat(client.channel.isOpen()).isTrue();
    sign();
    assertThat(client.channel.isOpen()).isFalse();
  }

  @Test
  void encryptsAWriteBeforeTheFirstRead() {
    Client client = new Client();
    assertThat(client.handlers).isZero();
    client.channel.writeOutbound("refused");
    assertThat(client.handlers).isOne();
    assertThat(client.channel.<String>readOutbound()).isEqualTo("encrypted refused");
    assertThat(client.send(HELLO).handlers).isOne();
  }

  @Test
  void startsHandshakesInOrderAndSkipsClientsThatHaveLeft() {
    occupySigner();
    List<Client> waiting = List.of(new Client(), new Client(), new Client());
    waiting.forEach(client -> client.send(HELLO));
    waiting.getFirst().channel.close();
    sign();
    assertThat(waiting).extracting(client -> client.handlers).containsExactly(0, 1, 0);
  }

  @Test
  void silentClientsDoNotDelayOthers() {
    for (int i = 0; i < 2 * MAX_SIGNER_TASKS; i++) {
      new Client().send(HELLO.substring(0, 7));
      new Client().send(HELLO);
      sign();
    }
    assertThat(new Client().send(HELLO).received).containsExactly(HELLO);
  }

  @Test
  void theClusterDoesNotWaitBehindClients() {
    occupySigner();
    assertThat(new Client().send(HELLO).received).isEmpty();
    String hello = record("\17" + ClientHello.CLUSTER_PROTOCOL);
    assertThat(new Client().send(hello.substring(0, 9)).send(hello.substring(9)).received)
        .containsExactly(hello);
  }

  @Test
  void theTimeoutAddsUpOnlyTheWaitsForTheClient() {
    occupySigner();
    Client client = new Client().send(HELLO.substring(0, 7));
    assertThat(client.isOpenAfter(TIMEOUT_SECONDS - 2)).isTrue();
    client.send(HELLO.substring(7));
    while (!signer.isEmpty()) {
      assertThat(client.isOpenAfter(2 * TIMEOUT_SECONDS)).isTrue();
      sign();
    }
    assertThat(client.isOpenAfter(1)).isTrue();
    assertThat(client.send("k").isOpenAfter(1)).isFalse();
    assertThatThrownBy(client.channel::checkException).hasMessageContaining("did not complete");
  }

  @Test
  void limitsTheInputOfAWaitingClient() {
    occupySigner();
    Client client = new Client().send(HELLO).send("x".repeat(HandshakeThrottle.MAX_HELLO_BYTES));
    assertThat(client.channel.isOpen()).isFalse();
  }

  private void occupySigner() {
    for (int i = 0; i < MAX_SIGNER_TASKS; i++) {
      new Client().send(HELLO);
    }
  }

  private void sign() {
    signer.remove().run();
    runLoop();
  }

  private void runLoop() {
    loop.freezeTime();
    loop.runPendingTasks();
    loop.advanceTimeBy(1, TimeUnit.MILLISECONDS);
    loop.runPendingTasks();
  }

  private static String record(String content) {
    return "\26\3\1\0" + (char) content.length() + content;
  }

  private static ByteBuf bytes(String text) {
    return Unpooled.copiedBuffer(text, ISO_8859_1);
  }

  /** A connection whose TLS handler delegates one task for the first input. */
  private final class Client {
    private final List<String> received = new ArrayList<>();
    private final EmbeddedChannel channel =
        new EmbeddedChannel(
            new HandshakeThrottle<>(queues, this::encryption, _ -> received.contains("finished")));
    private int handlers;

    Client send(String text) {
      channel.freezeTime();
      channel.pipeline().fireChannelRead(bytes(text));
      runLoop();
      return this;
    }

    boolean isOpenAfter(long seconds) {
      channel.advanceTimeBy(seconds, TimeUnit.SECONDS);
      channel.runPendingTasks();
      return channel.isOpen();
    }

    private ChannelHandler encryption(Executor tasks) {
      handlers++;
      return new ChannelDuplexHandler() {
        @Override
        public void channelRead(ChannelHandlerContext from, Object message) {
          if (received.isEmpty()) {
            tasks.execute(() -> {});
          }
          received.add(((ByteBuf) message).toString(ISO_8859_1));
        }

        @Override
        public void write(ChannelHandlerContext to, Object message, ChannelPromise promise) {
          to.write("encrypted " + message, promise);
        }
      };
    }
  }
}
