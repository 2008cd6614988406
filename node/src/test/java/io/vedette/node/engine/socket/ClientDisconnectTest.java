package io.vedette.node.engine.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.TestInbox;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.runtime.memory.MemoryLedger;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/**
 * Tests clients that close or half-close their connection before the shard has executed their
 * commands.
 */
class ClientDisconnectTest {
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final TestInbox<ShardMessage> shard = TestInbox.create();
  private final PortSettings settings = new PortSettings(MemoryLedger.ofProcess());
  private final PortContext port = new PortContext(settings);
  private EmbeddedChannel channel;
  private EmbeddedChannel other;

  @BeforeEach
  void connect() {
    rig.policy.protectedMode = false;
    rig.policy.maxClients = 10;
    other = new EmbeddedChannel(new ClientConnection(port, shard.getRef()::tell));
    channel = new EmbeddedChannel(new ClientConnection(port, shard.getRef()::tell));
    runShard();
  }

  @Test
  void executesCommandsSentBeforeADisconnect() {
    receive("INCR a\r\n".repeat(3000));
    end();
    channel.close();
    runShard();
    assertThat(ask("GET a")).isEqualTo("$4 3000");
    assertThat(rig.clients.count()).isEqualTo(1);
  }

  @Test
  void executesCommandsReceivedAfterOutputShutdown() {
    receive("INCR a\r\n");
    runShard();
    channel.pipeline().fireUserEventTriggered(ChannelOutputShutdownEvent.INSTANCE);
    receive("INCR a\r\n");
    end();
    channel.close();
    runShard();
    assertThat(ask("GET a")).isEqualTo("$1 2");
  }

  @Test
  void aHalfClosedClientGetsAllRepliesBeforeTheClose() {
    receive("PING\r\nMULTI\r\nINCR a\r\n");
    receive("PING\r");
    end();
    assertThat(channel.isOpen()).isTrue();
    runShard();
    assertThat(sent(channel)).isEqualTo("+PONG +OK +QUEUED");
    assertThat(channel.isOpen()).isFalse();
    runShard();
    assertThat(ask("EXISTS a")).isEqualTo(":0");
    assertThat(rig.clients.count()).isEqualTo(1);
  }

  @Test
  void nothingIsPoppedForADisconnectedClient() {
    receive("SET a 1\r\nBLPOP q 0\r\nSET a 2\r\n");
    runShard();
    end();
    runShard();
    assertThat(sent(channel)).isEqualTo("+OK");
    assertThat(channel.isOpen()).isFalse();
    assertThat(ask("RPUSH q x")).isEqualTo(":1");
    assertThat(ask("LLEN q")).isEqualTo(":1");
    assertThat(ask("GET a")).isEqualTo("$1 1");
  }

  @Test
  void aPausedWriteOfADisconnectedClientRunsWhenWritesResume() {
    rig.state.holdsWrites = true;
    receive("INCR a\r\n");
    end();
    channel.close();
    runShard();
    assertThat(rig.clients.count()).isEqualTo(2);
    rig.state.holdsWrites = false;
    rig.resumeStalled();
    assertThat(ask("GET a")).isEqualTo("$1 1");
    assertThat(rig.clients.count()).isEqualTo(1);
  }

  @Test
  void commandsPipelinedAfterALoginRunAuthenticated() {
    settings.passwordRequired = () -> true;
    rig.authenticator.password("secret");
    connect();
    String value = "x".repeat(20_000);
    receive("AUTH secret\r\n");
    receive("*3\r\n$3\r\nSET\r\n$1\r\na\r\n$20000\r\n" + value + "\r\n");
    end();
    channel.close();
    runShard();
    ask("AUTH secret");
    assertThat(ask("STRLEN a")).isEqualTo(":20000");
  }

  @Test
  void nothingRunsAfterTheServerClosesAClient() {
    rig.state.holdsWrites = true;
    receive("INCR a\r\n");
    runShard();
    ask("CLIENT KILL TYPE normal");
    rig.state.holdsWrites = false;
    rig.resumeStalled();
    end();
    runShard();
    assertThat(ask("EXISTS a")).isEqualTo(":0");
  }

  private void receive(String bytes) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes, US_ASCII));
  }

  /** Sends a command from another client, which stays connected. */
  private String ask(String command) {
    other.writeInbound(Unpooled.copiedBuffer(command + "\r\n", US_ASCII));
    runShard();
    return sent(other);
  }

  private void end() {
    channel.pipeline().fireUserEventTriggered(ChannelInputShutdownEvent.INSTANCE);
  }

  private void runShard() {
    while (shard.hasMessages()) {
      rig.on(shard.receiveMessage());
    }
  }

  private static String sent(EmbeddedChannel channel) {
    StringBuilder text = new StringBuilder();
    for (ByteBuf part = channel.readOutbound(); part != null; part = channel.readOutbound()) {
      text.append(part.toString(US_ASCII));
      part.release();
    }
    return text.toString().replace("\r\n", " ").strip();
  }
}
