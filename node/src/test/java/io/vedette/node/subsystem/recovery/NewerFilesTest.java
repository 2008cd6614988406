package io.vedette.node.subsystem.recovery;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.subsystem.aof.backlog.AofLocation;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Commands;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.type.Types;
import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Tests loading the files in {@code resources/newer}, written by Redis 8.8.0 and Valkey 9.1.0: DUMP
 * payloads of every type, and an AOF with a snapshot followed by newer commands. The digests are
 * from Redis's {@code DEBUG DIGEST}. Valkey digests expiring fields differently, so its files use
 * Vedette's digests, verified by comparing the data key by key.
 */
class NewerFilesTest {
  private static final Path FILES = Checkout.resolve("node/src/test/resources/newer");

  private static Keyspace keyspace() {
    return new Keyspace(16, new Random(1), (database, key) -> {});
  }

  private static ReplicationStreamExecutor executor(Keyspace keyspace) {
    Commands commands = new Commands(CommandTable.standard());
    Types.register(commands);
    KeyCommands.register(commands);
    return new ReplicationStreamExecutor(keyspace, commands, null, ShardClock.SYSTEM);
  }

  private static String digest(Keyspace keyspace) {
    return HexFormat.of().formatHex(keyspace.digest(Types::value));
  }

  @ParameterizedTest
  @CsvSource({
    "redis-8.8, 5728234a647292d1c25cabe0135867f0edcda5d2",
    "valkey-9.1, ea83be43166a10e4a362ce46fb8a78d5a9cc3223"
  })
  void snapshotsAndCommandsLoad(String server, String digest) throws LoadException {
    Path directory = FILES.resolve(server);
    AofLocation aof = new AofLocation(directory.resolve("appendonlydir"), "appendonly.aof", false);
    DataFiles files = new DataFiles(directory.resolve("dump.rdb"), Optional.of(aof), false);
    LoadRequest request =
        new LoadRequest(
            files, NewerFilesTest::keyspace, NewerFilesTest::executor, () -> 1_000, () -> 0);
    assertThat(digest(new DataLoader(request, LoadObserver.NO_OP).load().keyspace()))
        .isEqualTo(digest);
  }

  @ParameterizedTest
  @CsvSource({
    "redis-8.8, 1d8e521a3dc0ab8b119de6c82efaee324dd1a76b",
    "valkey-9.1, f30ebfa8de5c1058c4f27b112e98a26e35c27998"
  })
  void payloadsAreRestored(String server, String digest) throws IOException {
    Keyspace keyspace = keyspace();
    ReplicationStreamExecutor executor = executor(keyspace);
    for (String line : Files.readAllLines(FILES.resolve(server).resolve("payloads.txt"))) {
      String[] words = line.split(" ");
      String lifeMs = words[0].equals("long") ? "1000000" : "0";
      CommandBatch batch = new CommandBatch();
      batch.addCommand(
          List.of(
              ascii("RESTORE"), ascii(words[0]), ascii(lifeMs), HexFormat.of().parseHex(words[1])));
      executor.execute(batch, 0, 0);
    }
    assertThat(digest(keyspace)).isEqualTo(digest);
  }

  private static byte[] ascii(String word) {
    return word.getBytes(StandardCharsets.US_ASCII);
  }
}
