package io.vedette.node.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.ProxySocket;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how a master treats scripts on a proxy's connections. */
class ProxiedScriptsTest {
  private static final String ENDLESS = "EVAL \"while true do end\" 0";
  private static final String READ = "EVAL \"return redis.call('get', 'k')\" 0";
  private static final String WRITE = "EVAL \"return redis.call('incr', 'k')\" 0";

  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final ShardRig.Connection direct = rig.connect();
  private final ShardRig.Connection proxy = rig.connect();

  ProxiedScriptsTest() {
    proxy.client.session().proxy(new ProxySocket("proxy"));
  }

  private void exceedBusyThreshold() {
    rig.nowMs += 6000;
    rig.fireTimers();
  }

  @Test
  void aBusyScriptIsReportedWithItsPositionAndNothingBehindItRuns() {
    proxy.send(String.join("\r\n", "INCR a", "MULTI", "GET a", ENDLESS, "EXEC", "INCR a"));
    exceedBusyThreshold();
    assertThat(proxy.take()).startsWith(">3 $4 busy :4 -BUSY Redis is busy running a script.");

    assertThat(direct.send("SCRIPT KILL")).isEqualTo("+OK");
    rig.fireTimers();
    assertThat(proxy.take())
        .startsWith(":1 +OK +QUEUED +QUEUED *2 $1 1 -ERR Script killed")
        .endsWith("-STALEPROXY An earlier command of this connection was refused.");
    assertThat(direct.send("GET a")).isEqualTo("$1 1");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "READONLY x",
        "LOADING x",
        "MASTERDOWN x",
        "EXECABORT Transaction discarded because of: READONLY x"
      })
  void anErrorReturnedByAScriptIsNotMistakenForARefusal(String error) {
    String script = "EVAL \"return redis.error_reply('" + error + "')\" 0";

    assertThat(proxy.send(script + "\r\nPING")).isEqualTo("-ERR " + error + " +PONG");
    assertThat(direct.send(script)).isEqualTo("-" + error);
  }

  /** The proxy resends the script, so the commands behind it must not run first. */
  @Test
  void aRefusalInsideAScriptAlsoRefusesTheCommandsBehindIt() {
    rig.state.publishRefusal = Refusal.parse("READONLY No lease.");

    assertThat(proxy.send("EVAL \"return redis.call('publish', 'c', 'm')\" 0\r\nINCR a"))
        .startsWith("-READONLY No lease.")
        .endsWith("-STALEPROXY An earlier command of this connection was refused.");
  }

  @Test
  void aRefusalBecauseOfAScriptsFlagsAlsoRefusesTheCommandsBehindIt() {
    rig.state.admittedWriteRefusal = Refusal.parse("READONLY No lease.");

    assertThat(proxy.send("EVAL \"#!lua\\nreturn 1\" 0\r\nGET a"))
        .startsWith("-READONLY No lease.")
        .endsWith("-STALEPROXY An earlier command of this connection was refused.");
  }

  @Test
  void aScriptThatHasPublishedIsNotResent() {
    rig.state.admittedWriteRefusal = Refusal.parse("READONLY No lease.");

    assertThat(proxy.send("EVAL \"redis.call('publish', 'c', 'm') redis.call('incr', 'k')\" 0"))
        .startsWith("-ERR READONLY No lease.");
  }

  @Test
  void aRefusalIsRecognizedEvenIfTheScriptReadsBeforeReturningIt() {
    rig.state.admittedWriteRefusal = Refusal.parse("READONLY No lease.");

    assertThat(
            proxy.send(
                "EVAL \"local r = redis.pcall('incr', 'k') redis.call('get', 'k') return r\" 0"))
        .startsWith("-READONLY No lease.");
  }

  @Test
  void aTransactionIsNotCutShortWhenTheLeaseIsAboutToExpire() {
    rig.state.admittedWrites = 3;

    assertThat(proxy.send(String.join("\r\n", "MULTI", WRITE, WRITE, "EXEC"))).endsWith("*2 :1 :2");
  }

  @Test
  void aDirectClientsScriptIsRefusedWhenTheLeaseIsAboutToExpire() {
    rig.state.admittedWrites = 0;

    assertThat(direct.send(WRITE)).startsWith("-READONLY The lease is about to expire.");
  }

  @Test
  void aProxyChangesItsDatabaseAndSubscriptionsDuringAScript() {
    ShardRig.Connection scripting = rig.connect();
    scripting.send(ENDLESS);
    assertThat(proxy.send("SELECT 1")).isEqualTo("+OK");
    exceedBusyThreshold();

    assertThat(scripting.take()).isEmpty();
    assertThat(direct.send("SELECT 2")).startsWith("-BUSY ");
    assertThat(proxy.send("SELECT 2\r\nGET a")).startsWith("+OK -BUSY ");
    assertThat(proxy.send("SUBSCRIBE news")).endsWith("news :1");
  }

  @ParameterizedTest
  @ValueSource(strings = {"NOREPLICAS Not enough good replicas to write.", "MISCONF No AOF."})
  void scriptsGetTheSameRepliesAsOnADirectConnectionWhileWritesAreRefused(String refusal) {
    direct.send("SET k 1");
    rig.state.writeRefusal = Refusal.parse(refusal);

    assertThat(proxy.send(READ)).isEqualTo("$1 1");
    assertThat(proxy.send("MULTI\r\n" + READ + "\r\nEXEC")).isEqualTo("+OK +QUEUED *1 $1 1");
    assertThat(proxy.send(WRITE)).startsWith("-" + refusal).isEqualTo(direct.send(WRITE));
  }

  @ParameterizedTest
  @ValueSource(strings = {READ, "EVAL_RO \"return redis.call('get', 'k')\" 0"})
  void aMasterThatRefusesReadsRefusesScriptsToo(String script) {
    direct.send("MULTI\r\n" + script);
    rig.state.writeRefusal = Refusal.parse("NOREPLICAS Not enough good replicas to write.");
    rig.state.readRefusal = Refusal.parse("MASTERDOWN No lease.");

    assertThat(proxy.send(script)).isEqualTo("-MASTERDOWN No lease.");
    assertThat(direct.send("EXEC")).startsWith("-EXECABORT");
    assertThat(direct.send(script)).isEqualTo("-MASTERDOWN No lease.");
  }

  /**
   * The wait may end while the script is paused, and the proxy ignores the end of a wait that it
   * has not seen start.
   */
  @Test
  void aWaitingReplyIsFlushedBeforeAPipelinedScriptRuns() {
    rig.commands.register("vedette|wait", x -> x.reply().simple("WAITING"));

    assertThat(proxy.send("VEDETTE WAIT 1 1 100\r\n" + ENDLESS)).isEqualTo("+WAITING");
    assertThat(rig.isScriptPaused()).isTrue();
  }

  @Test
  void aScriptThatMayWriteDoesNotStartIfTheProxyWillResendIt() {
    rig.state.writeRefusal = Refusal.parse("READONLY No lease.");

    assertThat(proxy.send(READ)).isEqualTo("-READONLY No lease.");
  }
}
