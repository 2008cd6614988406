package io.vedette.node;

import static org.awaitility.Awaitility.await;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Checks that a restart does not postpone a save point. */
class SavePointRestartTest {
  /** An empty RDB file from the year 2001, without a checksum. */
  private static final String OLD_SNAPSHOT =
      "REDIS0009\372\005ctime\0121000000000\377\0\0\0\0\0\0\0\0";

  @Test
  void theSecondsOfASavePointCountFromTheLoadedSnapshot(@TempDir Path dir) throws IOException {
    Path dump =
        Files.writeString(dir.resolve("dump.rdb"), OLD_SNAPSHOT, StandardCharsets.ISO_8859_1);
    // An overdue save waits for a tenth of its period.
    try (Vedette server = Vedette.with("dir", dir.toString()).with("save", "100", "1").start();
        Jedis client = new Jedis(server.host(), server.port(), 60_000)) {
      client.set("key", "value");
      await().atMost(Duration.ofMinutes(1)).until(() -> Files.size(dump) > OLD_SNAPSHOT.length());
    }
  }
}
