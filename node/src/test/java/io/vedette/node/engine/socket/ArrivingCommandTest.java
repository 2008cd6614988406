package io.vedette.node.engine.socket;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.memory.MemoryLedger;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Queue;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests that partially received commands count toward memory usage. */
class ArrivingCommandTest {
  private static final String HALF_SET = "*3\r\n$3\r\nSET\r\n$1\r\nk\r\n";
  private static final int SENT_BYTES = 2_000_000;

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final Queue<ShardMessage> shard = new ArrayDeque<>();
  private final PortContext port = new PortContext(new PortSettings(MemoryLedger.ofProcess()));
  private EmbeddedChannel channel;
  private EmbeddedChannel operator;

  @BeforeEach
  void connect() {
    rig.policy.protectedMode = false;
    channel = new EmbeddedChannel(new ClientConnection(port, shard::add));
    operator = new EmbeddedChannel(new ClientConnection(port, shard::add));
    runShard();
  }

  @Test
  void aPartlyReceivedValueCountsAsClientMemory() {
    receive(HALF_SET + "$9000000\r\n" + "x".repeat(SENT_BYTES));
    assertThat(used()).isGreaterThan(SENT_BYTES);
    assertThat(figure("qbuf")).isGreaterThanOrEqualTo(SENT_BYTES);
    assertThat(figure("argv-mem")).isEqualTo("SETk".length());
    assertThat(figure("tot-mem")).isGreaterThan(SENT_BYTES);
  }

  @Test
  void partlyReceivedArgumentsCountAsClientMemory() {
    receive("*300000\r\n$4\r\nMSET\r\n" + "$10\r\n0123456789\r\n".repeat(100_000) + "$10\r\n0123");
    assertThat(used()).isGreaterThan(SENT_BYTES);
    assertThat(figure("argv-mem")).isEqualTo("MSET".length() + 1_000_000);
  }

  @Test
  void queuedTransactionCommandsCountAsClientMemory() {
    receive("MULTI\r\n");
    receive("PUBLISH c " + "x".repeat(30_000) + "\r\n");
    runShard();
    assertThat(figure("multi-mem")).isEqualTo("PUBLISHc".length() + 30_000);
    assertThat(used()).isGreaterThan(30_000);
  }

  @Test
  void aClientThatSendsTooMuchIsClosed() throws InvalidValueException {
    rig.config.change(List.of("maxmemory-clients", "1mb"), false);
    receive(HALF_SET + "$9000000\r\n" + "x".repeat(SENT_BYTES));
    rig.tick();
    assertThat(channel.isOpen()).isFalse();
    assertThat(rig.memory.evictedClients()).isOne();
  }

  /** Returns the memory usage above the baseline without the client. */
  private long used() {
    rig.tick();
    return rig.memory.usedBytes() - rig.keyspace.memoryBytes() * 9 / 8;
  }

  private long figure(String name) {
    String line = ask("CLIENT LIST ID " + rig.clients.sessions().iterator().next().id());
    return Long.parseLong(line.replaceAll("(?s).* " + name + "=(\\d+).*", "$1"));
  }

  private String ask(String command) {
    operator.writeInbound(Unpooled.copiedBuffer(command + "\r\n", US_ASCII));
    runShard();
    ByteBuf reply = operator.readOutbound();
    String text = reply.toString(US_ASCII);
    reply.release();
    return text;
  }

  private void receive(String bytes) {
    channel.writeInbound(Unpooled.copiedBuffer(bytes, US_ASCII));
  }

  private void runShard() {
    while (!shard.isEmpty()) {
      rig.on(shard.remove());
    }
  }
}
