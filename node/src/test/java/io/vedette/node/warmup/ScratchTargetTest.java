package io.vedette.node.warmup;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.node.copy.CopyDirectives;
import io.vedette.node.process.NodeDirectives;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.protocol.resp.CommandText;
import io.vedette.runtime.config.CommandLine;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.process.MemberContext;
import io.vedette.runtime.process.WarmUpThreads;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.io.InputStream;
import java.net.ConnectException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Runs the synthetic load, which fails on any error reply, against each kind of target. */
class ScratchTargetTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);

  @TempDir Path directory;

  @ParameterizedTest
  @CsvSource({
    "true, yes, confirm-writes in-sync",
    "true, no, confirm-writes no",
    "false, yes, confirm-writes majority-disk",
    "false, no, replicaof 127.0.0.1 1"
  })
  void aScratchShardServesTheLoad(boolean isNode, String appendOnly, String directive)
      throws Exception {
    exercise(createShard(isNode, appendOnly, directive));
  }

  @Test
  void aPromotedScratchReplicaServesTheLoad() throws Exception {
    ScratchShardAdapter shard = createShard(true, "yes", "confirm-writes in-sync");
    exercise(shard, () -> shard.startAndFailOver("secret"));
  }

  private ScratchShardAdapter createShard(boolean isNode, String appendOnly, String directive)
      throws Exception {
    ConfigSet real =
        new ConfigSet(CopyDirectives.with(isNode ? NodeDirectives.all() : ServerDirectives.all()));
    List<String> arguments =
        List.of("--dir", directory.toString(), "--appendonly", appendOnly, "--" + directive);
    real.load(CommandLine.parse(arguments).read(InputStream.nullInputStream()));
    return new ScratchShardAdapter(real, Transport.best());
  }

  @Test
  void aScratchProxyServesTheLoad() throws Exception {
    exercise(new ScratchProxy());
  }

  @Test
  void aStubMasterStopsWhileItsPeerIsStillConnected() throws IOException {
    try (ScratchClient peer = new ScratchClient()) {
      try (StubMaster master = new StubMaster("secret")) {
        peer.connect(master.port(), "secret");
      }
      awaitNoWarmUpThread();
    }
  }

  @Test
  void onlyTheDirectoriesOfDeadProcessesAreDeleted() throws IOException {
    Path dead = Files.createDirectories(directory.resolve("temp-warm-up-999999999/node-1"));
    Path live =
        Files.createDirectory(
            directory.resolve(
                "temp-warm-up-" + ProcessHandle.current().parent().orElseThrow().pid()));
    Path other = Files.createDirectory(directory.resolve("temp-warm-up-notes"));
    try (ScratchDirectory scratch = new ScratchDirectory(directory)) {
      scratch.create();
      assertThat(dead).doesNotExist();
    }
    assertThat(directory.toFile().listFiles())
        .containsExactlyInAnyOrder(live.toFile(), other.toFile());
  }

  private void exercise(ScratchTarget target) throws Exception {
    exercise(target, () -> target.start("secret"));
  }

  private void exercise(ScratchTarget target, Callable<Integer> start) throws Exception {
    int port;
    try {
      port = MemberContext.WARM_UP.call(start);
      assertThat(directory).isEmptyDirectory();
      try (SyntheticLoad load = new SyntheticLoad(port, "secret", target.isBehindProxy());
          Socket stranger = new Socket(ScratchTarget.HOST, port)) {
        while (load.rounds() < 800) {
          target.maintain();
          load.run(16);
        }
        stranger.getOutputStream().write(CommandText.of("GET", "key"));
        assertThat(stranger.getInputStream().readNBytes(5)).asString().isEqualTo("-NOAU");
      }
    } finally {
      target.stop();
    }
    await("the port is closed").atMost(TIMEOUT).until(() -> !isListening(port));
    assertThat(directory).isEmptyDirectory();
    awaitNoWarmUpThread();
  }

  private static void awaitNoWarmUpThread() {
    await().atMost(TIMEOUT).untilAsserted(() -> assertThat(warmUpStacks()).isEmpty());
  }

  private static List<String> warmUpStacks() {
    return Thread.getAllStackTraces().entrySet().stream()
        .filter(it -> it.getKey().getName().startsWith(WarmUpThreads.NAME))
        .map(it -> it.getKey().getName() + " at " + List.of(it.getValue()))
        .toList();
  }

  private static boolean isListening(int port) throws IOException {
    try (Socket _ = new Socket(ScratchTarget.HOST, port)) {
      return true;
    } catch (ConnectException _) {
      return false;
    }
  }
}
