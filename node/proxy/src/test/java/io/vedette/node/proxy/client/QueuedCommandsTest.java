package io.vedette.node.proxy.client;

import static io.vedette.node.proxy.local.ProxyHarness.topology;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.proxy.local.ProxyHarness;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.SlotSet;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Commands inside MULTI that no single shard can execute. Of two shards, foo is on the second. */
class QueuedCommandsTest {
  private final ProxyHarness proxy = new ProxyHarness();
  private final ProxyHarness.FakeClient client = proxy.client();
  private final FakeCoordinator coordinator = new FakeCoordinator();

  private void shards(int count) {
    proxy.core.across(coordinator);
    proxy.topology(topology(count, 1, 1));
  }

  /** Sends MULTI and the commands, checks that all are queued, and sends EXEC. */
  private void exec(String... commands) {
    client.replies();
    assertThat(client.send("MULTI").send(commands).replies())
        .isEqualTo("+OK" + "|+QUEUED".repeat(commands.length));
    client.send("EXEC");
    proxy.accept();
  }

  @Test
  void unwatchIsQueuedAndGetsAnElementInTheExecReply() {
    shards(2);
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    exec("UNWATCH", "INCR foo");
    assertThat(proxy.link(1).received()).isEqualTo("WATCH foo, MULTI, INCR foo, EXEC");
    proxy.link(1).reply("+OK", "+QUEUED", "*1|:1");
    assertThat(client.replies()).isEqualTo("*2|+OK|:1");
    assertThat(client.session.transaction.isIdle()).isTrue();
  }

  @ParameterizedTest
  @ValueSource(strings = {"*-1", "-ERR failed"})
  void deferredCommandsHonourWatchAndDoNotRunAfterAFailure(String reply) {
    shards(2);
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    exec("UNWATCH", "CLIENT SETNAME a");
    assertThat(proxy.link(1).received()).isEqualTo("WATCH foo, MULTI, EXEC");
    proxy.link(1).reply("+OK", reply);
    assertThat(client.send("CLIENT GETNAME").replies()).isEqualTo(reply + "|$-1");
  }

  @Test
  void deferredCommandsAloneNeedNoShard() {
    shards(2);
    client.send("MULTI", "CLIENT GETNAME", "CLIENT SETNAME a", "EXEC", "CLIENT GETNAME");
    assertThat(client.replies()).isEqualTo("+OK|+QUEUED|+QUEUED|*2|$-1|+OK|$1|a");
    assertThat(proxy.links).isEmpty();
  }

  @Test
  void discardDropsDeferredCommands() {
    shards(2);
    client.send("MULTI", "CLIENT SETNAME a", "SELECT 1", "DISCARD", "MULTI", "EXEC");
    assertThat(client.replies()).isEqualTo("+OK|+QUEUED|+QUEUED|+OK|+OK|*0");
    assertThat(client.session.info().name()).isEmpty();
  }

  @Test
  void repliesKeepTheirPositionsAndLaterCommandsWait() {
    shards(2);
    exec("CLIENT SETNAME a", "LRANGE foo 0 1", "RANDOMKEY", "INCR foo", "CLIENT GETNAME");
    client.send("GET foo");
    assertThat(proxy.link(1).received()).isEqualTo("MULTI, LRANGE foo 0 1, INCR foo, EXEC");
    proxy.link(1).reply("+OK", "+QUEUED", "+QUEUED", "*2|*2|$1|x|$1|y|-WRONGTYPE no");
    proxy.accept();
    assertThat(proxy.link(1).received()).isEqualTo("RANDOMKEY");
    proxy.link(0).reply("$-1");
    assertThat(client.replies()).isEmpty();
    proxy.link(1).reply("$3|foo");
    assertThat(client.replies()).isEqualTo("*5|+OK|*2|$1|x|$1|y|$3|foo|-WRONGTYPE no|$1|a");
    assertThat(proxy.link(1).received()).isEqualTo("GET foo");
  }

  @Test
  void execWaitsForEarlierCommands() {
    shards(2);
    client.send("GET bar", "MULTI", "CLIENT SETNAME a", "EXEC");
    proxy.accept();
    assertThat(client.session.info().name()).isEmpty();
    proxy.link(0).reply("$-1");
    assertThat(client.replies()).isEqualTo("$-1|+OK|+QUEUED|*1|+OK");
  }

  @Test
  void pushFramesStayOutsideTheArray() {
    shards(1);
    exec("CLIENT SETNAME a", "COMMAND COUNT");
    ReplyBuffer frame = new ReplyBuffer();
    frame.simple("now");
    client.session.output.push(frame.bytes(), 0, frame.size());
    frame.clear();
    frame.simple("behind");
    client.session.output.pushAfterReplies(frame);
    proxy.link(0).reply(":7");
    assertThat(client.replies()).isEqualTo("+now|*2|+OK|:7|+behind");
  }

  @Test
  void replyModesApplyToTheWholeArray() {
    shards(1);
    client.send("CLIENT REPLY OFF", "MULTI", "CLIENT SETNAME a", "COMMAND COUNT", "EXEC");
    client.send("CLIENT REPLY ON", "CLIENT GETNAME");
    proxy.accept();
    proxy.link(0).reply(":7");
    assertThat(client.replies()).isEqualTo("+OK|$1|a");
    client.send("CLIENT REPLY SKIP", "MULTI", "CLIENT GETNAME", "EXEC");
    assertThat(client.replies()).isEqualTo("+QUEUED|*1|$1|a");
  }

  @Test
  void waitDoesNotBlock() {
    shards(1);
    exec("WAIT 2 0", "WAIT 1 -1", "WAITAOF 0 2 0");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE WAIT 1 0 1");
    proxy.link(0).reply(":1");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE WAITAOF 2 0 0 1");
    proxy.link(0).reply("*2|:0|:0");
    assertThat(client.replies()).isEqualTo("*3|:1|-ERR timeout is negative|*2|:0|:0");
  }

  @Test
  void aClientThatKillsItselfGetsTheReplyFirst() {
    shards(1);
    exec("PING", "CLIENT KILL SKIPME no ID " + client.session.info().id());
    proxy.link(0).reply("+OK", "+QUEUED", "*1|+PONG");
    assertThat(client.replies()).isEqualTo("*2|+PONG|:1");
    assertThat(client.closed).isTrue();
  }

  @Test
  void deferredCommandsRunEvenIfTheClientHasLeft() {
    shards(1);
    exec("SET foo 1", "CONFIG SET maxclients 7");
    client.leave();
    proxy.link(0).reply("+OK", "+QUEUED", "*1|+OK");
    assertThat(proxy.registry.maxClients()).isEqualTo(7);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {"SUBSCRIBE a", "MONITOR", "HELLO 3", "CLIENT REPLY OFF", "CLIENT TRACKING ON"})
  void commandsThatCannotBeDeferredDiscardTheTransaction(String command) {
    shards(2);
    assertThat(client.send("MULTI", command, "EXEC").replies())
        .contains(" inside MULTI is not possible through the proxy|-EXECABORT");
  }

  @ParameterizedTest
  @CsvSource({
    "DBSIZE, false",
    "KEYS *, false",
    "FLUSHDB, true",
    "FLUSHALL, true",
    "SWAPDB 0 1, true",
    "SCRIPT LOAD x, true",
    "SCRIPT FLUSH, true",
    "FUNCTION LOAD x, true",
    "FUNCTION DELETE x, true",
    "FUNCTION FLUSH, true",
    "FUNCTION RESTORE x, true",
    "COPY foo bar DB 1, true"
  })
  void commandsForSeveralShardsGoToTheCoordinator(String command, boolean writes) {
    shards(2);
    exec("GET foo", command);
    coordinator.assertRequests("GET foo", command);
    assertThat(coordinator.commands.writes()).isEqualTo(writes);
  }

  @Test
  void copyToAnotherDatabaseIsAnOrdinaryCrossShardCommand() {
    shards(2);
    client.send("COPY foo bar DB 1");
    coordinator.assertRequests("COPY foo bar DB 1");
  }

  @Test
  void wholeDatabaseCommandsNeedNoCoordinatorWithASingleShard() {
    shards(1);
    exec("FLUSHDB", "DBSIZE", "RANDOMKEY");
    assertThat(proxy.link(0).received())
        .matches("VEDETTE SLOW [^,]* VEDETTE-FLUSH, MULTI, FLUSHDB, DBSIZE, RANDOMKEY, EXEC");
  }

  @Test
  void aFlushWithASyntaxErrorIsNotAnnounced() {
    shards(1);
    exec("FLUSHALL BOGUS");
    assertThat(proxy.link(0).received()).isEqualTo("MULTI, FLUSHALL BOGUS, EXEC");
  }

  @Test
  void aShardAddedBeforeExecIsFlushedToo() {
    shards(1);
    client.send("MULTI", "FLUSHALL");
    proxy.topology(topology(2, 2, 1));
    client.send("EXEC");
    coordinator.assertRequests("FLUSHALL");
  }

  @Test
  void scriptsAreBroadcastAgainAfterScriptFlush() {
    shards(2);
    proxy.exchange(client, "EVAL x 1 foo", 1, ":1");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE SCRIPT x");
    proxy.link(0).reply("+OK");
    exec("SCRIPT FLUSH");
    coordinator.answer("*1|+OK");
    client.send("EVAL x 1 foo");
    assertThat(proxy.link(0).received()).isEqualTo("VEDETTE SCRIPT x");
  }

  @ParameterizedTest
  @CsvSource({"*2|+OK|+OK, 3", "*-1, 1", "-TRYAGAIN later, 1"})
  void selectTakesEffectOnlyIfExecSucceeds(String reply, int database) {
    shards(1);
    client.send("SELECT 1");
    exec("SELECT 3", "SET foo 1");
    coordinator.assertRequests("SELECT 3", "SET foo 1");
    assertThat(coordinator.part.request().db()).isEqualTo(1);
    assertThat(client.session.db()).isEqualTo(1);
    coordinator.answer(reply);
    assertThat(client.replies()).isEqualTo(reply);
    assertThat(client.session.db()).isEqualTo(database);
    assertThat(proxy.links).isEmpty();
  }

  @Test
  void deferredCommandsSeeTheDatabaseAtTheirPosition() {
    shards(1);
    exec("CLIENT INFO", "SELECT 3", "CLIENT INFO", "SELECT 4");
    coordinator.answer("*2|+OK|+OK");
    assertThat(client.replies()).matches("(?s)\\*4.* db=0 .*\\+OK.* db=3 .*\\+OK");
    assertThat(client.session.db()).isEqualTo(4);
  }

  @Test
  void anInvalidSelectIsAnErrorElementAndIsNotSent() {
    shards(1);
    exec("SELECT 16", "GET foo", "SELECT x");
    assertThat(proxy.link(0).received()).isEqualTo("MULTI, GET foo, EXEC");
    proxy.link(0).reply("+OK", "+QUEUED", "*1|$-1");
    assertThat(client.replies())
        .isEqualTo(
            "*3|-ERR DB index is out of range|$-1|-ERR value is not an integer or out of range");
  }

  @Test
  void watchesStayUntilTheCoordinatorAnswers() {
    shards(2);
    proxy.exchange(client, "WATCH foo", 1, "+OK");
    exec("UNWATCH", "SET bar 1");
    assertThat(coordinator.commands.watched().keys()).hasSize(1);
    assertThat(coordinator.commands.watched().to(proxy.core.shard(1))).isNotNull();
    coordinator.answer("*1|+OK");
    assertThat(client.replies()).isEqualTo("*2|+OK|+OK");
    assertThat(client.session.transaction.isIdle()).isTrue();
  }

  @Test
  void aBlockWhoseKeysWereSplitByAReshardStillGetsItsDeferredReplies() {
    shards(2);
    client.send("MULTI", "SET foo 1", "UNWATCH", "SET a 1", "EXEC").replies();
    // Slot 12182 (foo) moves to the first shard; slot 15495 (a) stays.
    proxy.topology(ProxyHarness.moved(topology(2, 1, 1), SlotSet.even(2, 4), 1, 0, 2));
    coordinator.assertRequests("SET foo 1", "SET a 1");
    coordinator.answer("*2|:1|:2");
    assertThat(client.replies()).isEqualTo("*3|:1|+OK|:2");
  }

  /** Records what the proxy hands to the cross-shard path. */
  private final class FakeCoordinator implements CrossShardExecutor {
    private PendingCommand part;
    private CrossShardCommands commands;

    void assertRequests(String... expected) {
      assertThat(new String(commands.requests(), StandardCharsets.UTF_8))
          .isEqualTo(
              Arrays.stream(expected)
                  .map(line -> new String(CommandText.of(line.split(" ")), StandardCharsets.UTF_8))
                  .collect(Collectors.joining()));
    }

    void answer(String reply) {
      part.answer((reply.replace("|", "\r\n") + "\r\n").getBytes(StandardCharsets.UTF_8));
      proxy.iterate();
    }

    @Override
    public boolean start(ProxySession session, CrossShardCommands joint) {
      run(session, session.begin(Kind.WRITE, 0), joint);
      session.pauseUntilAnswered();
      return true;
    }

    @Override
    public void run(ProxySession session, PendingCommand pending, CrossShardCommands joint) {
      assertThat(proxy.core.shards().all())
          .allMatch(shard ->
              session.sharedUpstream(shard).inFlightCount()
                      + session.sharedUpstream(shard).unsentCount()
                  == 0);
      part = pending;
      commands = joint;
    }
  }
}
