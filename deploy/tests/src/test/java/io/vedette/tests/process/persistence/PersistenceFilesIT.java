package io.vedette.tests.process.persistence;

import static io.vedette.tests.process.Servers.rewrite;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cli.command.VedetteCommand;
import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.tests.process.Content;
import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.TestServer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/** Checks that Redis and Vedette load each other's persistence files. */
class PersistenceFilesIT {
  private static final String[] AOF_ONLY = {"--appendonly", "yes", "--save", ""};
  private static final String MANIFEST = "appendonlydir/appendonly.aof.manifest";

  @Test
  void redisAcceptsOurFiles() throws IOException {
    RealTools.require("redis-check-aof", "redis-tools");
    Path directory = TestDirectory.of("files-ours");
    Map<String, String> expected;
    try (TestServer ours = TestServer.startIn(directory, AOF_ONLY);
        RespClient client = ours.connect()) {
      Content.write(client, "before:");
      rewrite(client);
      Content.write(client, "after:");
      assertThat(client.call("SAVE").text()).isEqualTo("OK");
      assertThat(client.call("WAITAOF", "1", "0", "60000").items().getFirst().text())
          .isEqualTo("1");
      expected = Content.of(client);
      ours.kill();
    }
    assertThat(expected).hasSizeGreaterThan(400);
    RealTools.run(List.of("redis-check-rdb", directory.resolve("dump.rdb").toString())).ofSuccess();
    String checked =
        RealTools.run(List.of("redis-check-aof", directory.resolve(MANIFEST).toString()))
            .ofSuccess();
    assertThat(checked).contains("All AOF files and manifest are valid");
    checkWithOurTools(directory);

    try (RealRedis redis =
            RealRedis.startIn(Content.copyOf(directory, "files-to-redis"), AOF_ONLY);
        RespClient client = redis.connect()) {
      assertThat(Content.of(client)).isEqualTo(expected);
    }
    Path dump = TestDirectory.of("dump-to-redis");
    Files.copy(directory.resolve("dump.rdb"), dump.resolve("dump.rdb"));
    try (RealRedis redis = RealRedis.startIn(dump);
        RespClient client = redis.connect()) {
      assertThat(Content.of(client)).isEqualTo(expected);
    }
    try (TestServer again = TestServer.startIn(directory, AOF_ONLY);
        RespClient client = again.connect()) {
      assertThat(Content.of(client)).isEqualTo(expected);
    }
  }

  @Test
  void weAcceptTheFilesOfRedis() throws IOException {
    Path directory = TestDirectory.of("files-redis");
    Map<String, String> expected;
    Map<String, String> saved;
    try (RealRedis redis =
            // Redis is killed, but all acknowledged writes are already in the file.
            RealRedis.startIn(
                directory,
                "--appendonly",
                "yes",
                "--appendfsync",
                "always",
                "--aof-timestamp-enabled",
                "yes");
        RespClient client = redis.connect()) {
      Content.write(client, "before:");
      rewrite(client);
      Content.write(client, "after:");
      assertThat(client.call("SAVE").text()).isEqualTo("OK");
      saved = Content.of(client);
    }
    checkWithOurTools(directory);
    Path copy = Content.copyOf(directory, "files-to-us");
    try (TestServer ours = TestServer.startIn(copy, AOF_ONLY);
        RespClient client = ours.connect()) {
      assertThat(Content.of(client)).isEqualTo(saved);
      Content.write(client, "ours:");
      expected = Content.of(client);
      assertThat(client.call("WAITAOF", "1", "0", "60000").items().getFirst().text())
          .isEqualTo("1");
      ours.kill();
    }
    checkWithOurTools(copy);
    try (TestServer again = TestServer.startIn(copy, AOF_ONLY);
        RespClient client = again.connect()) {
      assertThat(Content.of(client)).isEqualTo(expected);
    }
    Path dump = TestDirectory.of("dump-to-us");
    Files.copy(directory.resolve("dump.rdb"), dump.resolve("dump.rdb"));
    try (TestServer ours = TestServer.startIn(dump, "--save", "");
        RespClient client = ours.connect()) {
      assertThat(Content.of(client)).isEqualTo(saved);
    }
  }

  @Test
  void backupsAreInterchangeableWithRedis() throws IOException {
    Map<String, String> expected;
    Path ofOurs = TestDirectory.of("backup-ours");
    try (TestServer ours = TestServer.start("backup-from", "--save", "");
        RespClient client = ours.connect()) {
      client.call("CONFIG", "SET", "requirepass", "pw");
      Content.write(client, "k:");
      expected = Content.of(client);
      backUp(ofOurs, ours.address(), "pw");
    }
    Path ofRedis = TestDirectory.of("backup-redis");
    try (RealRedis redis = RealRedis.startIn(ofOurs);
        RespClient client = redis.connect()) {
      assertThat(Content.of(client)).isEqualTo(expected);
      backUp(ofRedis, redis.address(), "");
    }
    try (TestServer ours = TestServer.startIn(ofRedis, "--save", "");
        RespClient client = ours.connect()) {
      assertThat(Content.of(client)).isEqualTo(expected);
    }
  }

  private static void backUp(Path directory, Address from, String password) {
    String dir = directory.toString();
    assertThat(
            VedetteCommand.execute(
                "backup", dir, "--from", from.toString(), "--password", password))
        .isZero();
    assertThat(VedetteCommand.execute("backup", "--verify", dir)).isZero();
  }

  private static void checkWithOurTools(Path directory) {
    assertThat(VedetteCommand.execute("check-aof", directory.resolve(MANIFEST).toString()))
        .isZero();
    assertThat(VedetteCommand.execute("check-rdb", directory.resolve("dump.rdb").toString()))
        .as("dump.rdb")
        .isEqualTo(Files.exists(directory.resolve("dump.rdb")) ? 0 : 1);
  }
}
