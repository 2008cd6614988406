package io.vedette.store.type.stream;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandRunner;
import io.vedette.store.type.Types;
import io.vedette.store.type.stream.command.ContentId;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests what the tables of replies cannot: time, replication, snapshots and memory. */
class IdempotentProducersTest {
  private static final String FIRST = CommandRunner.START_MS + "-0";

  private final CommandRunner master = new CommandRunner(Types::register);
  private final CommandRunner replica = new CommandRunner(Types::register);

  private static String add(CommandRunner server, String producer) {
    server.run("XADD s " + producer + " * f v");
    return server.lastBulk();
  }

  /** Runs the master's latest effects, which are stream commands, on the replica. */
  private void replicate() {
    replica.session().kind(ClientKind.MASTER);
    for (String command : master.effects().split(" (?=X[A-Z]+ s )")) {
      assertThat(replica.run(command)).doesNotStartWith("-");
    }
    replica.session().kind(ClientKind.NORMAL);
  }

  @Test
  void aMessageIsRememberedForTheDuration() {
    add(master, "IDMP p i");
    master.passMs(99_999);
    assertThat(add(master, "IDMP p i")).isEqualTo(FIRST);
    master.passMs(1);
    assertThat(master.run("XINFO STREAM s")).contains("pids-tracked :0 $12 iids-tracked :0");
    assertThat(add(master, "IDMP p i")).isNotEqualTo(FIRST);
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "IDMP p i",
        "IDMPAUTO p",
        "ACKED MAXLEN 0 IDMP p i",
        "MAXLEN ~ 0 LIMIT 5 IDMPAUTO p"
      })
  void aPromotedReplicaDetectsARetry(String options) {
    add(master, options);
    replicate();
    assertThat(add(replica, options)).isEqualTo(FIRST);
  }

  /** Otherwise the reply to a retry would not wait until the original entry is confirmed. */
  @Test
  void aRetryIsReplicatedAndNeverAddsAnEntry() {
    add(master, "IDMP p i");
    replicate();
    add(master, "IDMP p i");
    assertThat(master.effects()).isEqualTo("XADD s IDMP p i * f v");
    replica.passMs(1_000_000);
    replicate();
    assertThat(replica.run("XLEN s")).isEqualTo(":1");
  }

  @Test
  void aReplicaAdoptsTheDefaultsOfItsMaster() {
    master.keyspace().limits().streamIdmpDurationSeconds = 3_600;
    add(master, "IDMP p i");
    replicate();
    replica.passMs(3_000_000);
    assertThat(add(replica, "IDMP p i")).isEqualTo(FIRST);
  }

  @Test
  void aReplicaIgnoresItsOwnDefaults() {
    replica.keyspace().limits().streamIdmpMaxSize = 1;
    for (String message : List.of("i", "j")) {
      add(master, "IDMP p " + message);
      replicate();
    }
    assertThat(add(replica, "IDMP p i")).isEqualTo(FIRST);
  }

  @Test
  void anEntryInTheFutureExpiresNoMessage() {
    add(master, "IDMP p i");
    master.run("XADD s 9999999999999-0 f v");
    assertThat(add(master, "IDMP p i")).isEqualTo(FIRST);
  }

  @Test
  void aDumpKeepsMessagesSettingsAndGroups() {
    master.run("XGROUP CREATE s g 0 MKSTREAM");
    master.run("XCFGSET s IDMP-MAXSIZE 7");
    for (int i = 0; i < 50; i++) {
      add(master, "IDMP p" + i % 3 + " " + i);
    }
    master.run("XREADGROUP GROUP g c COUNT 2 STREAMS s >");
    master.run("DUMP s");
    assertThat(replica.runArguments("RESTORE", "s", "0", master.lastBulk())).isEqualTo("+OK");
    assertThat(replica.run("XINFO STREAM s FULL"))
        .isEqualTo(master.run("XINFO STREAM s FULL"))
        .contains("iids-tracked :21");
    assertThat(add(replica, "IDMP p1 49")).isEqualTo(CommandRunner.START_MS + "-49");
  }

  @Test
  void aCopyIsIndependent() {
    add(master, "IDMP p i");
    Object entry = master.keyspace().database(0).peek(new byte[] {'s'}, 0, 1);
    StreamValue copy = StreamValue.KIND.of(entry).copy();
    add(master, "IDMP q j");
    assertThat(copy.producers().all().size()).isEqualTo(1);
  }

  @Test
  void expiredProducersAreCountedUntilLaterWritesDeleteThem() {
    for (int i = 0; i < 1_000; i++) {
      add(master, "MAXLEN 0 IDMP p" + i + " i");
    }
    assertThat(master.keyspace().memoryBytes()).isGreaterThan(200_000);
    master.passMs(100_000);
    for (int i = 0; i < 40; i++) {
      add(master, "MAXLEN 0");
    }
    assertThat(master.keyspace().memoryBytes()).isLessThan(50_000);
  }

  /** The expected IDs are those in a DUMP of Redis 8.8. */
  @ParameterizedTest
  @CsvSource({
    "f v, 6e95729ee727f0814aedffba55730079",
    "temperature 21.5 sensor kitchen-01, 785dfc6f7424a0f4b1599df054a9550a"
  })
  void automaticIdsEqualThoseOfRedis(String fields, String id) {
    List<byte[]> words =
        Stream.of(fields.split(" ")).map(word -> word.getBytes(StandardCharsets.US_ASCII)).toList();
    assertThat(HexFormat.of().formatHex(ContentId.of(words))).isEqualTo(id);
  }
}
