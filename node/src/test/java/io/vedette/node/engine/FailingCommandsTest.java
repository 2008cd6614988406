package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.execution.CommandInvoker;
import io.vedette.node.engine.propagation.PartialWriteError;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests command handlers that throw unexpected exceptions. */
class FailingCommandsTest {
  private static final String NO_MEMORY = "-OOM not enough memory to execute ";

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection client = rig.connect();
  private final ShardRig.Connection other = rig.connect();

  @Test
  void anOutOfMemoryReadGetsAnErrorAndDoesNotAffectOtherClients() {
    client.send("SET k v");
    rig.commands.after("get", FailingCommandsTest::runOutOfMemory);
    assertThat(client.sendRaw("PING\r\nGET k\r\nECHO a\r\n"))
        .isEqualTo("+PONG " + NO_MEMORY + "'get' $1 a");
    assertThat(other.send("ECHO b")).isEqualTo("$1 b");
  }

  @Test
  void anInternalErrorInAReadIsReturnedToTheClient() {
    rig.commands.after("get", FailingCommandsTest::fail);
    assertThat(client.send("GET k")).startsWith("-ERR 'get' failed with an internal error");
    assertThat(client.send("PING")).isEqualTo("+PONG");
  }

  @Test
  void aTransactionContinuesAfterAFailedRead() {
    rig.commands.after("get", FailingCommandsTest::runOutOfMemory);
    assertThat(client.sendRaw("MULTI\r\nSET k v\r\nGET k\r\nSET j v\r\nEXEC\r\n"))
        .endsWith("*3 +OK " + NO_MEMORY + "'get' +OK");
    assertThat(rig.logged(0)).endsWith("EXEC");
    assertThat(client.send("BLPOP none 0")).isEmpty();
  }

  @Test
  void aWriteThatFailsHalfwayThrowsPartialWriteError() {
    rig.commands.after("set", FailingCommandsTest::fail);
    assertThatThrownBy(() -> client.send("SET k v")).isInstanceOf(PartialWriteError.class);
    assertThatThrownBy(() -> other.sendRaw("MULTI\r\nSET k v\r\nEXEC\r\n"))
        .isInstanceOf(PartialWriteError.class);
  }

  @Test
  void aBlockedClientGetsAnErrorIfItsCommandRunsOutOfMemory() {
    AtomicBoolean fails = new AtomicBoolean();
    rig.commands.after(
        "xread",
        () -> {
          if (fails.get()) {
            runOutOfMemory();
          }
        });
    assertThat(client.send("XREAD BLOCK 0 STREAMS s $")).isEmpty();
    fails.set(true);
    other.send("XADD s 1-1 f v");
    assertThat(client.take()).isEqualTo(NO_MEMORY + "'xread'");
    assertThat(client.send("PING")).isEqualTo("+PONG");
  }

  @Test
  void anOversizedReplyBecomesAnErrorButWritesStayApplied() {
    rig.commands.register(
        "bgrewriteaof", x -> x.reply().raw(new byte[0], 0, ReplyBuffer.MAX_REPLY_BYTES));
    String tooLarge = "-" + CommandInvoker.TOO_LARGE;
    assertThat(client.sendRaw("PING\r\nBGREWRITEAOF\r\nPING\r\n"))
        .isEqualTo("+PONG " + tooLarge + " +PONG");
    assertThat(client.sendRaw("MULTI\r\nSET k v\r\nBGREWRITEAOF\r\nGET k\r\nEXEC\r\n"))
        .endsWith("+QUEUED " + tooLarge);
    assertThat(client.send("GET k")).isEqualTo("$1 v");
  }

  @ParameterizedTest
  @ValueSource(strings = {"SRANDMEMBER s", "HRANDFIELD h", "ZRANDMEMBER z"})
  void aRandomMemberCountTooLargeForOneReplyIsRefused(String command) {
    client.sendRaw("SADD s a\r\nHSET h a 1\r\nZADD z 1 a\r\n");
    assertThat(client.send(command + " -400000000")).isEqualTo("-ERR value is out of range");
    assertThat(client.send(command + " -2")).isEqualTo("*2 $1 a $1 a");
  }

  private static void runOutOfMemory() {
    throw new OutOfMemoryError("planted");
  }

  private static void fail() {
    throw new IllegalStateException("planted");
  }
}
