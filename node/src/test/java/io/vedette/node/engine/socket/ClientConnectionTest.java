package io.vedette.node.engine.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.client.ConnectionOwner;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.ClientSocket;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests input that is pipelined behind a login, or behind the handover to another actor. */
class ClientConnectionTest {
  private static final String LONG_SET =
      "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n$20000\r\n" + "x".repeat(20_000) + "\r\n";

  private static final int READ_BYTES = 16 * 1024;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final TestInbox<ShardMessage> shard = TestInbox.create();
  private EmbeddedChannel channel;

  @BeforeEach
  void connect() {
    rig.authenticator.password("secret");
    PortSettings settings = new PortSettings(MemoryLedger.ofProcess());
    settings.passwordRequired = () -> true;
    channel =
        new EmbeddedChannel(new ClientConnection(new PortContext(settings), shard.getRef()::tell));
    runShard();
  }

  @Test
  void aLargeCommandPipelinedAfterAuthWaitsForItsResult() {
    receive("PING\r\n");
    receive("AUTH secret\r\n");
    receive(LONG_SET.substring(0, 100));
    assertThat(channel.config().isAutoRead()).isFalse();
    runShard();
    assertThat(sent()).isEqualTo("-NOAUTH Authentication required. +OK");
    assertThat(channel.config().isAutoRead()).isTrue();
    receive(LONG_SET.substring(100));
    runShard();
    assertThat(sent()).isEqualTo("+OK");
  }

  @Test
  void aLargeCommandIsRejectedAfterAFailedOrMissingAuth() {
    receive("AUTH wrong\r\n");
    receive(LONG_SET);
    runShard();
    assertThat(sent())
        .isEqualTo(
            "-WRONGPASS invalid username-password pair or user is disabled."
                + " -ERR Protocol error: unauthenticated bulk length");
    connect();
    receive(LONG_SET);
    runShard();
    assertThat(sent()).isEqualTo("-ERR Protocol error: unauthenticated bulk length");
  }

  @Test
  void allInputAfterASocketHandoverGoesToTheNewOwner() {
    StringBuilder input = handOverAtLastsave();
    receive("AUTH secret\r\nLASTSAVE\r\nSET a 1\r\n");
    receive("PING\r\n*2\r\n$4\r\nEC");
    runShard();
    receive("HO\r\n$1\r\nx\r\n");
    assertThat(shard.hasMessages()).isFalse();
    assertThat(sent()).isEqualTo("+OK");
    assertThat(input.toString().replace("\r\n", " "))
        .isEqualTo("*3 $3 SET $1 a $1 1 *1 $4 PING *2 $4 ECHO $1 x ");
  }

  @Test
  void inputThatWaitsForTheLoginIsHandedOverToo() {
    StringBuilder input = handOverAtLastsave();
    receive("AUTH secret\r\nLASTSAVE\r\n" + LONG_SET);
    runShard();
    assertThat(input).hasToString(LONG_SET);
    assertThat(channel.config().isAutoRead()).isTrue();
  }

  @Test
  void afterAHandoverADisconnectIsReportedAfterQueuedEventLoopTasks() {
    handOverAtLastsave();
    receive("AUTH secret\r\nLASTSAVE\r\n");
    runShard();
    channel.eventLoop().execute(() -> shard.getRef().tell(ShardMessage.Tick.INSTANCE));
    channel.pipeline().fireChannelInactive();
    channel.runPendingTasks();
    assertThat(shard.receiveMessage()).isEqualTo(ShardMessage.Tick.INSTANCE);
    assertThat(shard.receiveMessage()).isInstanceOf(ShardMessage.Disconnected.class);
  }

  @Test
  void readingPausesWhileTheNewOwnerIsBehind() {
    handOverAtLastsave();
    receive("AUTH secret\r\nLASTSAVE\r\n");
    runShard();
    receive("\n".repeat(2 << 20));
    assertThat(channel.config().isAutoRead()).isFalse();
    rig.clients.sessions().iterator().next().socket().onInputHandled(2 << 20);
    assertThat(channel.config().isAutoRead()).isTrue();
  }

  /**
   * Makes LASTSAVE, which the rig lacks, hand the connection to an owner that records its input.
   */
  private StringBuilder handOverAtLastsave() {
    StringBuilder input = new StringBuilder();
    ConnectionOwner owner =
        new ConnectionOwner() {
          @Override
          public void onInput(byte[] bytes) {
            input.append(new String(bytes, US_ASCII));
          }

          @Override
          public void onWritable() {}
        };
    rig.commands.register("lastsave", x -> rig.clients.of(x.session()).handOver(owner));
    return input;
  }

  private void receive(String bytes) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes, US_ASCII));
  }

  private void runShard() {
    while (shard.hasMessages()) {
      rig.on(shard.receiveMessage());
    }
  }

  private String sent() {
    StringBuilder text = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      text.append(part.toString(US_ASCII));
      part.release();
    }
    return text.toString().replace("\r\n", " ").strip();
  }

  @Test
  void aLongPipelineIsSplitIntoBatchesOfBoundedSize() {
    receive("AUTH secret\r\n");
    runShard();
    sent();
    byte[] pipeline = LONG_SET.repeat(40).getBytes(US_ASCII);
    ClientSocket socket = rig.clients.sessions().iterator().next().socket();
    for (int at = 0; at < pipeline.length; at += READ_BYTES) {
      int length = Math.min(READ_BYTES, pipeline.length - at);
      channel.pipeline().fireChannelRead(Unpooled.wrappedBuffer(pipeline, at, length).slice());
      assertThat(socket.arriving() == null ? 0 : socket.arriving().bufferedBytes())
          .isLessThan(64 * 1024);
    }
    channel.pipeline().fireChannelReadComplete();
    runShard();
    assertThat(sent()).isEqualTo("+OK ".repeat(40).strip());
  }
}
