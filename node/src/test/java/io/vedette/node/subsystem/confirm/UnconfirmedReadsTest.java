package io.vedette.node.subsystem.confirm;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.subsystem.replication.common.ReplicationMessage.ReplicaAck;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks that no reply depends on a write that is not confirmed. */
class UnconfirmedReadsTest {
  private static final long REPLICA_ID = 101;
  private static final String LOAD =
      "FUNCTION LOAD \"#!lua name=lib\\nredis.register_function{function_name='f',"
          + " callback=function() return 1 end, flags={'no-writes'}}\"";

  private static final List<String> DATA =
      List.of(
          "SET string 1",
          "SET price:1 old",
          "RPUSH ids 1",
          "RPUSH list 1",
          "SADD set 1",
          "HSET hash 1 1",
          "ZADD zset 1 1",
          "XADD stream 1-1 a b",
          "XADD stream 2-1 a b",
          "XGROUP CREATE stream g 0",
          "XREADGROUP GROUP g c COUNT 1 STREAMS stream >");

  /** Changes everything in {@link #DATA} but the key {@code ids}. */
  private static final List<String> CHANGES =
      List.of(
          "SET string 2 EX 100",
          "SET price:1 new",
          "DEL list",
          "SADD set 2",
          "HSET hash 1 2 2 2",
          "ZADD zset 2 1 3 2",
          "XACK stream g 1-1",
          "SET fresh 1",
          "SET fresh2 1",
          LOAD);

  /** The arguments that each command is tried with; {@code K} stands for each key in turn. */
  private static final List<String> ARGUMENTS =
      List.of(
          "",
          "*",
          "0",
          "lib",
          "f 0",
          "K",
          "K 1",
          "K g",
          "K K",
          "1 K",
          "K 0 -1",
          "K - +",
          "K 1 1",
          "K g - + 9",
          "K FIELDS 1 1",
          "STREAMS K 0",
          "ids BY nosort GET price:*",
          "\"return redis.pcall('TYPE','K')\" 0");

  private static final List<String> KEYS =
      List.of("string", "list", "set", "hash", "zset", "stream", "fresh");

  /** Statistics never wait, so that monitoring works while replicas are down. GENPASS is random. */
  private static final Pattern EXEMPT = Pattern.compile("info|role|memory.(?!usage).*|acl.genpass");

  /** A master with {@link #DATA}, whose replica confirms later writes only on request. */
  private static final class Master {
    final ShardRig rig = new ShardRig(DebugAccess.NO);

    Master() throws Exception {
      String history = rig.replication.history().id();
      rig.replication
          .requests()
          .psync(REPLICA_ID, "127.0.0.1", ShardRig.unread(), history, 1, rig.nowMs);
      DATA.forEach(this::send);
      rig.config.change(List.of("confirm-writes", "replica"), false);
      confirm();
    }

    /** Returns the reply on a new connection; empty if it is held. */
    String send(String command) {
      ShardRig.Connection connection = rig.connect();
      String reply = connection.send(command);
      connection.close();
      return reply;
    }

    void confirm() {
      rig.replication.on(new ReplicaAck(REPLICA_ID, rig.log.offset(), -1), rig.nowMs);
    }
  }

  private final Master master = new Master();
  private final ShardRig.Connection reader = master.rig.connect();

  UnconfirmedReadsTest() throws Exception {}

  @Test
  void everyCommandWaitsOrRepliesAsIfTheWritesHadNotHappened() throws Exception {
    List<String> exposing = new ArrayList<>();
    int compared = 0;
    for (CommandSpec spec : dataCommands()) {
      Master unchanged = new Master();
      Master changed = new Master();
      CHANGES.forEach(changed::send);
      for (String command : samples(spec)) {
        String reply = changed.send(command);
        if (!reply.isEmpty()) {
          compared++;
          if (!reply.equals(unchanged.send(command))) {
            exposing.add(command);
          }
        }
      }
    }
    assertThat(exposing).isEmpty();
    assertThat(compared).as("replies that did not wait").isGreaterThan(1_000);
  }

  private static List<CommandSpec> dataCommands() {
    return CommandTable.standard().commands().stream()
        .flatMap(spec -> spec.isContainer() ? spec.subcommands().stream() : Stream.of(spec))
        .filter(spec -> !spec.isInternal() && !spec.has(CommandFlag.ADMIN))
        .filter(
            spec -> !spec.has(CommandCategory.CONNECTION) && !EXEMPT.matcher(spec.name()).matches())
        .toList();
  }

  private static List<String> samples(CommandSpec spec) {
    String name = spec.name().replace('|', ' ');
    return ARGUMENTS.stream()
        .flatMap(arguments -> KEYS.stream().map(key -> arguments.replace("K", key)))
        .distinct()
        .map(arguments -> (name + " " + arguments).strip())
        .toList();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      quoteCharacter = '`',
      textBlock =
          """
          SET price:1 new                         | SORT_RO ids BY nosort GET price:*
          SET weight:1 x                          | SORT ids BY weight:*
          SET price:1 new                         | EVAL "return redis.call('GET','price:1')" 1 ids
          SET list x                              | LPUSH list 1
          DEL string                              | DEL string
          FLUSHALL                                | GET string
          LOAD                                    | FCALL f 0
          LOAD                                    | FCALL_RO f 1 ids
          LOAD                                    | FUNCTION STATS
          LOAD                                    | LOAD
          XACK stream g 1-1                       | XPENDING stream g
          XGROUP CREATE stream h 0                | XINFO GROUPS stream
          XGROUP DESTROY stream g                 | XINFO GROUPS stream
          XGROUP SETID stream g 0                 | XINFO GROUPS stream
          XGROUP CREATECONSUMER stream g d        | XINFO GROUPS stream
          XGROUP DELCONSUMER stream g c           | XINFO GROUPS stream
          XREADGROUP GROUP g c STREAMS stream >   | XPENDING stream g
          XREADGROUP GROUP g c STREAMS stream 0   | XPENDING stream g - + 9
          XCLAIM stream g c 0 1-1                 | XPENDING stream g - + 9
          XAUTOCLAIM stream g c 0 0               | XPENDING stream g - + 9
          XSETID stream 9-9                       | XINFO STREAM stream
          """)
  void aReadOfAnUnconfirmedWriteWaitsForItsConfirmation(String write, String read) {
    assertThat(master.send(write.equals("LOAD") ? LOAD : write)).isEmpty();
    assertWaits(reader.send(read.equals("LOAD") ? LOAD : read));
  }

  @ParameterizedTest
  @CsvSource({"BLPOP list 1, DEL list", "XREAD BLOCK 1000 STREAMS stream 0, DEL stream"})
  void aTimeoutWaitsForTheWriteThatEmptiedTheKey(String read, String write) {
    master.send(write);
    reader.send(read);
    master.rig.nowMs += 1_001;
    master.rig.fireTimers();
    assertWaits(reader.take());
  }

  @Test
  void aBlockingTimeoutDoesNotWaitForWritesToUnrelatedKeys() {
    reader.send("BLPOP empty 1");
    master.send("DEL list");
    master.rig.nowMs += 1_001;
    master.rig.fireTimers();
    assertThat(reader.take()).isEqualTo("*-1");
  }

  @Test
  void anAbortedTransactionWaitsForTheWriteToItsWatchedKey() {
    reader.sendRaw("WATCH string\r\nMULTI\r\nPING\r\n");
    master.send("SET string 2");
    assertWaits(reader.send("EXEC"));
  }

  @Test
  void aTransactionWaitsForAnyOfItsReads() {
    reader.sendRaw("MULTI\r\nSORT_RO ids GET price:*\r\nLLEN ids\r\n");
    master.send("SET price:1 new");
    assertWaits(reader.send("EXEC"));
  }

  @Test
  void aReadWaitsForTheExpiryThatItCauses() {
    master.send("PEXPIRE string 10");
    master.confirm();
    master.rig.nowMs += 20;
    assertWaits(reader.send("GET string"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"EVAL %s 0", "MULTI\r\nEVAL %s 0\r\nEXEC"})
  void aReadWaitsForTheWriteOfAScriptThatHasPaused(String call) {
    runUntilDone(call);
    assertWaits(reader.send("GET string"));
  }

  @Test
  void aMessageWaitsForTheWriteOfAScriptThatHasPaused() throws Exception {
    master.rig.config.change(List.of("notify-keyspace-events", "E$"), false);
    reader.send("SUBSCRIBE __keyevent@0__:set");
    runUntilDone("EVAL %s 0");
    assertWaits(reader.take());
  }

  /** Runs a script that pauses after its write, when everything else is confirmed. */
  private void runUntilDone(String call) {
    String script = "\"redis.call('SET','string','2') for i=1,3e6 do end\"";
    master.send("SCRIPT LOAD " + script);
    master.send("INCR fresh");
    master.confirm();
    master.rig.connect().send(call.replace("%s", script));
    assertThat(master.rig.isScriptPaused()).isTrue();
    while (master.rig.isScriptPaused()) {
      master.rig.fireTimers();
    }
  }

  @Test
  void aReadOfConfirmedDataDoesNotWait() {
    master.send(LOAD);
    master.confirm();
    master.send("SET string 2");
    assertThat(reader.send("SORT_RO ids GET price:*")).isEqualTo("*1 $3 old");
    assertThat(reader.send("FCALL_RO f 0")).isEqualTo(":1");
    assertThat(reader.send("INFO keyspace")).isNotEmpty();
  }

  private void assertWaits(String earlyReply) {
    assertThat(earlyReply).as("before the confirmation").isEmpty();
    master.confirm();
    assertThat(reader.take()).as("after the confirmation").isNotEmpty();
  }
}
