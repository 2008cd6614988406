package io.vedette.store.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.rdb.DumpPayload;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.type.Types;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A command whose intermediate results exceed the free heap fails before it changes data. */
class WorkingMemoryTest {
  private static final MemoryLedger LEDGER = MemoryLedger.ofProcess();
  private static final long HEAP_BYTES = LEDGER.budgets().heap().heapBytes();
  private static final int MEMBER_BYTES = 60_000;

  private static CommandRunner redis;

  @BeforeAll
  static void fillHeap() {
    redis =
        new CommandRunner(table -> {
          Types.register(table);
          KeyCommands.register(table);
        });
    for (int i = 0; i < HEAP_BYTES / 30 / MEMBER_BYTES; i++) {
      String member = i + "m".repeat(MEMBER_BYTES);
      redis.runArguments("SADD", "set", member);
      redis.runArguments("GEOADD", "places", "0", "0", member);
      redis.runArguments("SET", member, "");
      redis.run("RPUSH repeats text text text text text text");
    }
    redis.runArguments("SET", "text", "t".repeat(11_000));
    LEDGER.add(MemoryKind.DATA, HEAP_BYTES);
  }

  @AfterAll
  static void freeHeap() {
    LEDGER.add(MemoryKind.DATA, -HEAP_BYTES);
    redis = null;
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "SUNIONSTORE target set",
        "SINTERSTORE target set",
        "SDIFFSTORE target set",
        "SINTER set",
        "SSCAN set 0 COUNT 1000000",
        "ZUNIONSTORE target 1 set",
        "ZINTERSTORE target 1 set",
        "ZSCAN places 0 COUNT 1000000",
        "SORT set ALPHA STORE target",
        "DUMP set",
        "ZRANGESTORE target places 0 -1",
        "SORT repeats BY * ALPHA",
        "GEOSEARCHSTORE target places FROMLONLAT 0 0 BYRADIUS 1 km",
        "KEYS *",
        "SCAN 0 COUNT 1000000",
        "LCS text text LEN"
      })
  void aLargeResultIsRefused(String command) {
    assertThat(redis.run(command).startsWith("-OOM not enough memory to execute")).isTrue();
    assertThat(redis.run("EXISTS target")).isEqualTo(":0");
  }

  @Test
  void aCompressedPayloadCountsWithItsExpandedSize() {
    int plainListType = 1;
    byte[] element = new byte[MEMBER_BYTES];
    long count = HEAP_BYTES / 10 / MEMBER_BYTES;
    byte[] payload =
        DumpPayload.of(
            plainListType,
            out -> {
              out.length(count);
              for (int i = 0; i < count; i++) {
                out.writeString(element, 0, element.length);
              }
            });

    assertThat(
            redis.runArguments("RESTORE", "text", "0", RespArrayBuilder.text(payload), "REPLACE"))
        .startsWith("-OOM not enough memory to execute");
    assertThat(redis.run("STRLEN text")).isEqualTo(":11000");
  }

  @Test
  void aSmallResultOfLargeSourcesIsComputed() {
    assertThat(redis.run("ZDIFF 2 set places")).isEqualTo("*0");
    assertThat(redis.run("KEYS text")).isEqualTo("*1 $4 text");
    assertThat(redis.run("SORT set BY nosort LIMIT 0 1")).startsWith("*1");
  }

  @Test
  void aSortStoresAQuarterOfTheFreeHeap() {
    long count = HEAP_BYTES / 16 / 4 / 11_000;
    assertThat(redis.run("SORT repeats BY nosort LIMIT 0 " + count + " GET * STORE sorted"))
        .isEqualTo(":" + count);
    redis.run("DEL sorted");
  }

  @Test
  void aDumpDoesNotCountTheIndexOfASortedSet() {
    // A member and its score take up to 16 bytes of the payload.
    for (int i = 0; i < HEAP_BYTES / 16 / 5 / 16; i++) {
      redis.runArguments("ZADD", "ranking", Integer.toString(i), "m" + i);
    }
    assertThat(redis.run("DUMP ranking").charAt(0)).isEqualTo('$');
    redis.run("DEL ranking");
  }

  @Test
  void aReplicaAppliesEveryCommandOfItsMaster() {
    redis.session().kind(ClientKind.MASTER);
    String stored = redis.run("SUNIONSTORE replicated set");
    redis.session().kind(ClientKind.NORMAL);
    assertThat(stored).isEqualTo(redis.run("SCARD set"));
  }

  @Test
  void aTransactionCountsTheOverheadOfShortCommands() {
    byte[] command = CommandText.of("INCR", "k");
    CommandBatch batch = CommandBatch.wrap(command);
    CommandSpec spec = new Commands(CommandTable.standard()).resolve(batch, 0);
    Transaction transaction = new Transaction();
    assertThatThrownBy(
            () -> {
              for (int i = 0; i < HEAP_BYTES / 16 / 5 / command.length; i++) {
                transaction.queue(spec, batch, 0);
              }
            })
        .hasMessageStartingWith("OOM");
    assertThat(transaction.commands().size()).isEqualTo(transaction.size());
  }
}
