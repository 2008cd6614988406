package io.vedette.node.proxy.upstream.once;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the proxy resolves numbered commands; the test plays the masters. */
class ExactlyOnceTest {
  private static final String ON = ">2|$12|exactly-once|:1";
  private static final String RESUME = "VEDETTE RESUME 4294967296 ";
  private static final String UNCONFIRMED = ">1|$11|unconfirmed";

  private final ProxyHarness proxy = new ProxyHarness("", true);
  private final ProxyHarness.FakeClient client = proxy.client();

  /** The key b belongs to shard 0. */
  @BeforeEach
  void resumeOnShard0() {
    proxy.topology(topology(2, 1, 1));
    proxy.exchange(client, "GET b", 0, ON, "$-1");
    link().received();
    client.send("SET b 0");
    assertThat(link().received()).isEqualTo(RESUME + "1 0");
    link().reply(outcomes("1", "0"));
    assertThat(link().received()).isEqualTo("VEDETTE NUMBER 0 1 1, SET b 0");
    link().reply("+OK", "+OK");
    client.replies();
  }

  private ProxyHarness.FakeLink link() {
    return proxy.link(0);
  }

  private static String outcomes(String... words) {
    StringBuilder reply = new StringBuilder("*" + words.length);
    for (String word : words) {
      reply.append("|$").append(word.replace("|", "\r\n").length()).append('|').append(word);
    }
    return reply.toString();
  }

  private void failOver(int epoch) {
    link().lose();
    proxy.topology(topology(2, epoch, epoch));
    proxy.accept();
    link().reply(ON);
  }

  @Test
  void appliedCommandsGetTheirRepliesAndTheRestIsResentInOrder() {
    client.send("GET b", "INCR b", "INCR b", "GET b");
    assertThat(link().received())
        .isEqualTo("VEDETTE NUMBER 1 2 1110, GET b, INCR b, INCR b, GET b");
    failOver(2);
    assertThat(link().received()).isEqualTo(RESUME + "2 1");
    link().reply(outcomes("1", "0", "2", "$1|0|", "3", ":1|"));

    assertThat(link().received()).isEqualTo("VEDETTE NUMBER 4 5 10, INCR b, GET b");
    link().reply("+OK", ":2", "$1|2");
    assertThat(client.replies()).isEqualTo("$1|0|:1|:2|$1|2");
  }

  @Test
  void aWriteReturnsUnknownIfTheNewMasterCannotDetermineItsOutcome() {
    List<String> answers =
        List.of(
            "-ERR unknown subcommand 'RESUME'. Try VEDETTE HELP.",
            "-MISCONF Errors writing to the AOF file.",
            outcomes("99", "0"),
            outcomes("1", "99"));
    int epoch = 1;
    for (String answer : answers) {
      client.send("INCR b");
      if (link().received().startsWith(RESUME)) {
        link().reply(outcomes("1", "0"));
      }
      failOver(++epoch);
      link().received();
      link().reply(answer);
      assertThat(client.replies()).as(answer).startsWith("-UNKNOWN ");
      assertThat(link().received()).as(answer).isEmpty();
    }
  }

  @Test
  void aWriteWhoseReplyWasTooLargeIsNotResent() {
    client.send("GETDEL b");
    failOver(2);
    link().reply(outcomes("1", "0", "2", ""));
    assertThat(client.replies()).startsWith("-UNKNOWN ");
  }

  @Test
  void aWriteInDoubtIsUnknownWhenNoMasterAnswersInTime() {
    client.send("INCR b");
    link().lose();
    proxy.advance(ProxyHarness.PARK_TIMEOUT_MS + 10);
    assertThat(client.replies()).startsWith("-UNKNOWN ");
  }

  @Test
  void anUnconfirmedWriteIsResolvedInsteadOfFailed() {
    client.send("INCR b");
    link().reply("+OK", UNCONFIRMED, "-UNKNOWN The command was executed, but not confirmed");
    proxy.accept();
    link().reply(ON, outcomes("1", "0", "2", ":1|"));
    assertThat(client.replies()).isEqualTo(":1");
  }

  @Test
  void aBlockedClientKeepsWaitingOrGetsItsElement() {
    client.send("BLPOP b 0");
    link().reply("+OK", "+OK", "+WAITING");
    failOver(2);
    link().reply(outcomes("1", "0"));
    assertThat(link().received()).endsWith("BLPOP b 0");
    link().reply("+OK", "+OK", "+WAITING");
    assertThat(client.replies()).isEmpty();

    failOver(3);
    link().reply(outcomes("1", "0", "3", "*2|$1|b|$1|x|"));
    assertThat(client.replies()).isEqualTo("*2|$1|b|$1|x");
  }

  @Test
  void aWatchedTransactionThatWasNotAppliedFails() {
    proxy.exchange(client, "WATCH b", 0, ON, "+OK");
    client.send("MULTI", "INCR b", "EXEC");
    link().reply(outcomes("1", "0"));
    assertThat(link().received()).endsWith("001, MULTI, INCR b, EXEC");
    failOver(2);
    link().reply(outcomes("1", "0"));
    assertThat(client.replies()).isEqualTo("+OK|+OK|+QUEUED|*-1");
  }

  @Test
  void theFormerOwnerIsAskedBeforeAWriteFollowsItsSlot() {
    client.send("INCR b");
    link().lose();
    proxy.topology(slotOfKeyMoved());
    proxy.accept();
    assertThat(proxy.links).noneMatch(link -> link.upstream.shard().index() == 1);
    link().reply(ON, outcomes("1", "0"));
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("INCR b");
  }

  @Test
  void aWriteReturnsUnknownIfItsSlotMovedAndTheOldOwnerFailedOver() {
    client.send("INCR b");
    link().lose();
    Topology moved = slotOfKeyMoved();
    proxy.topology(
        new Topology(
            new TopologyVersion(3, 1),
            List.of(
                ProxyHarness.shard(0, moved.shards().getFirst().slots(), 3, 2),
                moved.shards().getLast()),
            List.of(),
            moved.handovers()));
    proxy.accept();
    link().reply(ON, outcomes("1", "0"));
    assertThat(client.replies()).startsWith("-UNKNOWN ");
  }

  @Test
  void anAbandonedPopDoesNotDisturbOtherClients() {
    ProxyHarness.FakeClient popper = proxy.client().send("BLPOP bar foo 0");
    proxy.accept();
    proxy.link(1).reply("+WAITING");
    link().reply(":1");
    assertThat(link().received()).contains("MULTI, BLPOP bar 0, EXEC");
    popper.leave();
    client.send("INCR b");
    failOver(2);
    link().reply(outcomes("1", "0"));
    assertThat(link().received()).contains("INCR b").doesNotContain("BLPOP");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "PUBLISH {b} x",
        "SPUBLISH b x",
        "MULTI,GET b,PUBLISH b x,EXEC",
        "MULTI,INCR b,INCR foo,PUBLISH b x,EXEC"
      })
  void aMessageWithoutARecordIsNotPublishedAgain(String commands) {
    client.send(commands.split(","));
    assertThat(link().received()).contains("PUBLISH");
    failOver(2);
    link().received();
    link().reply(outcomes("1", "0"));
    assertThat(link().received()).isEmpty();
    assertThat(client.replies()).contains("-UNKNOWN ");
  }

  @ParameterizedTest
  @ValueSource(strings = {"-NOREPLICAS Not enough good replicas.", "-BUSY A script is running."})
  void aTransientRefusalIsRetriedWithBackoffUntilTheDeadline(String refusal) {
    client.send("INCR b");
    failOver(2);
    int attempts = 0;
    for (long waitedMs = 0; waitedMs < InDoubtResolver.RETRY_MS + 100; waitedMs += 5) {
      if (waitedMs < InDoubtResolver.RETRY_MS) {
        assertThat(client.replies()).isEmpty();
      }
      if (link().received().startsWith(RESUME)) {
        attempts++;
        link().reply(refusal);
      }
      proxy.advance(5);
    }
    assertThat(attempts).isBetween(10, 60);
    assertThat(client.replies()).startsWith("-UNKNOWN ");

    client.send("INCR b");
    link().received();
    link().reply(refusal);
    assertThat(link().received()).as("nothing is in doubt").isEqualTo("INCR b");
  }

  @Test
  void aReadIsNotRepeatedAfterAnUnknownWriteOfItsClient() {
    client.send("GET b", "INCR b");
    failOver(2);
    link().received();
    link().reply(outcomes("99", "0"));
    assertThat(link().received()).isEmpty();
    assertThat(client.replies()).matches("-UNKNOWN .*this read.*-UNKNOWN .*this write.*");
  }

  @Test
  void anOversizedWriteWaitsForTheEarlierCommandsOfItsClient() {
    proxy.client().send("GET b");
    client.send("DEL b");
    String value = "x".repeat(WriteNumbering.MAX_VALUE_BYTES + 1);
    byte[] request = CommandText.of("SET", "b", value);
    PendingCommand large = client.session.begin(PendingCommand.Kind.WRITE, request.length);
    large.submit((UpstreamConnection) link().upstream, request, 0, request.length);
    link().received();
    link().reply("$-1");
    assertThat(link().received()).isEqualTo("VEDETTE NUMBER 1 2 1, DEL b");
    link().reply("+OK", ":0");
    assertThat(link().received()).isEqualTo("SET b " + value);
  }

  @Test
  void aScriptCannotMakeTheProxyCloseTheSocket() {
    ProxyHarness.FakeLink shared = link();
    client.send("EVAL \"return redis.error_reply('UNKNOWN The c')\" 1 b");
    shared.reply("+OK", "-UNKNOWN The c");
    assertThat(shared.closed).isFalse();
    assertThat(client.replies()).isEqualTo("-UNKNOWN The c");
  }

  private static Topology slotOfKeyMoved() {
    return ProxyHarness.moved(topology(2, 1, 1), SlotSet.even(0, 4), 0, 1, 2);
  }

  @Test
  void aWriteWaitsForItsClientsScriptThatMayLeaveNoRecord() {

    client.send("EVALSHA x 1 b", "EVALSHA y 1 b");
    assertThat(link().received()).startsWith("VEDETTE NUMBER 1 2 11:-r,");
    link().reply("+OK", ":1");
    for (int i = 0; i < 100; i++) {
      client.send("INCR b");
    }
    assertThat(link().received()).isEmpty();
    link().reply(":2");
    assertThat(link().received()).contains("INCR b");
  }
}
