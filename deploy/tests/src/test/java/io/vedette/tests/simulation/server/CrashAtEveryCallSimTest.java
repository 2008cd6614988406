package io.vedette.tests.simulation.server;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.subsystem.control.role.CrashRecord;
import io.vedette.runtime.file.DurableFile;
import io.vedette.testkit.FileSlip;
import io.vedette.testkit.Seeds;
import io.vedette.tests.simulation.QuietServerLogs;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Stops a node at every file-system call of each operation that changes a copy's files, and
 * restarts it; see {@link CrashRun}. The seed selects {@code appendfsync}, the node's role, and the
 * free space of a nearly full disk.
 */
@ExtendWith(QuietServerLogs.class)
class CrashAtEveryCallSimTest {
  private static final String AOF = "appendonlydir";
  private static final String MANIFEST = AOF + "/appendonly.aof.manifest";
  private static final String BASE = ".base.rdb";
  private static final String INCREMENT = ".incr.aof";

  private static void run(String operation, Consumer<CrashRun> steps, String... options) {
    for (long seed : Seeds.range(2)) {
      for (boolean isNearlyFull : List.of(false, true)) {
        boolean isReplica =
            List.of("resync", "damage").contains(operation) || (seed / 2 % 2 == 0) == isNearlyFull;
        steps.accept(new CrashRun(seed, operation, isReplica, isNearlyFull, options));
      }
    }
  }

  @Test
  void slipsWithTheWholeDirectory() {
    slips("");
    slips(AOF);
  }

  @Test
  void slipsWithOneFile() {
    List.of(MANIFEST, BASE, INCREMENT).forEach(CrashAtEveryCallSimTest::slips);
  }

  private static void slips(String target) {
    for (FileSlip slip : FileSlip.values()) {
      run(
          slip + " '" + target + "'",
          run -> {
            Path older = backUp(run, target);
            run.append();
            run.rewrite();
            Path newer = backUp(run, target);
            if (target.equals(INCREMENT) && slip == FileSlip.OVERWRITE) {
              run.idle();
              run.allowRefusal();
            }
            run.append();
            Path file = find(run, target);
            run.begin();
            run.slip(() -> slip.apply(file, target.equals(INCREMENT) ? newer : older));
            boolean leavesForeignFiles = slip == FileSlip.REPLACE || slip == FileSlip.OVERWRITE;
            assertOnlyNeededFiles(repair(run), leavesForeignFiles);
          });
    }
  }

  @Test
  void theOpenFileIsReplacedByAnIdenticalCopy() {
    run(
        "rsync",
        run -> {
          Path copy = backUp(run, INCREMENT);
          Path file = find(run, INCREMENT);
          List<String> data = List.copyOf(run.acknowledged());
          run.begin();
          run.slip(() -> FileSlip.REPLACE.apply(file, copy));
          run.protect(file);
          assertOnlyNeededFiles(repair(run), true);
          assertThat(loadKeptFiles(run)).isEqualTo(data);
        });
  }

  /** A restart loads the backup, and must not take the newer AOF beside it for a leftover. */
  @Test
  void anOlderBackupIsCopiedOverTheDirectoryBeforeACrash() throws IOException {
    CrashRun run = new CrashRun(Seeds.one(1), "older backup", false, false);
    Path older = backUp(run, AOF);
    run.append();
    run.rewrite();
    String base = run.node().disk().contents().get(find(run, BASE).toString());
    FileSlip.OVERWRITE.apply(run.path(AOF), older);

    RestartedNode restarted = run.restart(run.node().disk(), new byte[CrashRecord.BYTES]);

    assertThat(restarted.files()).containsValue(base);
    assertOnlyNeededFiles(restarted, true);
  }

  /** The process repairs its AOF while each file of the backup is still incomplete. */
  @Test
  void aBackupArrivesSlowlyInTheEmptiedDirectory() {
    run(
        "slow restore",
        run -> {
          run.rewrite();
          List<String> data = List.copyOf(run.acknowledged());
          Map<String, String> backup = run.node().disk().contents();
          List<Path> files = List.of(find(run, BASE), find(run, INCREMENT), find(run, MANIFEST));
          byte[] base = bytes(backup.get(files.getFirst().toString()));
          run.append();
          run.begin();
          run.slip(() -> {
            FileSlip.DELETE.apply(run.path(AOF), run.path(AOF));
            Files.createDirectory(run.path(AOF));
            Files.write(files.getFirst(), base);
          });
          run.protect(files.getFirst());
          awaitRepair(run);
          run.slip(() -> {
            for (Path file : files.subList(1, files.size())) {
              Files.write(file, bytes(backup.get(file.toString())));
            }
          });
          assertOnlyNeededFiles(repair(run), true);
          assertThat(loadKeptFiles(run)).isEqualTo(data);
        });
  }

  @Test
  void aRewrite() {
    run(
        "rewrite",
        run -> {
          run.begin();
          run.call("BGREWRITEAOF");
          run.writeUntil(
              () -> run.call("INFO persistence").text().contains("aof_rewrite_in_progress:0"));
          run.rewrite();
          assertOnlyNeededFiles(run.end(), false);
        });
  }

  @Test
  void aSnapshot() {
    run(
        "snapshot",
        run -> {
          run.call("SAVE");
          run.append();
          run.begin();
          run.call("BGSAVE");
          run.writeUntil(() -> run.call("SAVE").is("OK"));
          List<String> saved = List.copyOf(run.acknowledged());
          assertThat(run.end().list()).isEqualTo(saved);
        },
        "appendonly",
        "no");
  }

  @Test
  void aFullResync() {
    run(
        "resync",
        run -> {
          long rewrites = run.rewrites();
          run.begin();
          run.node().forceFullSync(run.shard().name());
          run.cluster().network().reset(socket -> socket.owner() == run.node());
          run.writeUntil(() -> run.rewrites() > rewrites);
          assertOnlyNeededFiles(run.end(), false);
        });
  }

  @Test
  void turningTheAofOffAndOn() {
    run(
        "appendonly no and yes",
        run -> {
          run.begin();
          run.node().configure("appendonly", "no");
          run.await(() -> run.aof().durableOffset() < 0);
          run.append();
          run.node().configure("appendonly", "yes");
          run.writeUntil(run.aof()::isManifestCommitted);
          assertOnlyNeededFiles(run.end(), false);
        },
        "appendonly",
        "yes");
  }

  @Test
  void turningTheAofOnBesideASnapshot() {
    run(
        "first AOF",
        run -> {
          run.call("SAVE");
          run.append();
          run.begin();
          run.node().configure("appendonly", "yes");
          run.writeUntil(run.aof()::isManifestCommitted);
          assertOnlyNeededFiles(run.end(), false);
        },
        "appendonly",
        "no");
  }

  @Test
  void aStartAfterATornWriteDuringARewrite() {
    run(
        "start",
        run -> {
          run.send("BGREWRITEAOF");
          run.await(() -> !names(run.node().disk().contents(), "temp-.*").isEmpty());
          run.node().kill();
          edit(run, INCREMENT, content -> content + "*3\r\n$5\r\nRPU");
          run.begin();
          assertOnlyNeededFiles(restartAndRewrite(run), false);
        });
  }

  @Test
  void replacingDamagedFiles() {
    run(
        "damage",
        run -> {
          // With an AOF that was set aside, a start without a manifest counts as damage too.
          Path older = backUp(run, AOF);
          run.node().kill();
          try {
            Files.move(older, run.path(AOF + ".kept-1"));
          } catch (IOException e) {
            throw new UncheckedIOException(e);
          }
          Path damaged = edit(run, INCREMENT, content -> content.replaceFirst("RPUSH", "LPUSH"));
          run.begin();
          run.protect(damaged);
          run.allowEmptyStart();
          assertOnlyNeededFiles(restartAndRewrite(run), true);
        });
  }

  private static RestartedNode restartAndRewrite(CrashRun run) {
    run.node().start();
    run.writeUntil(() -> true);
    run.awaitHealthy();
    run.await(run.aof()::isManifestCommitted);
    run.rewrite();
    return run.end();
  }

  private static Path edit(CrashRun run, String target, UnaryOperator<String> change) {
    Path file = find(run, target);
    try {
      DurableFile.write(
          file,
          ByteBuffer.wrap(bytes(change.apply(run.node().disk().contents().get(file.toString())))));
      return file;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Test
  void aCleanShutdown() {
    run(
        "shutdown",
        run -> {
          run.begin();
          run.node().terminate();
          run.writeUntil(() -> true);
          run.node().terminate();
          run.await(() -> !run.node().isAlive());
          run.node().start();
          run.awaitHealthy();
          assertOnlyNeededFiles(run.end(), false);
        },
        "save",
        "3600 1");
  }

  private static RestartedNode repair(CrashRun run) {
    awaitRepair(run);
    return run.end();
  }

  private static void awaitRepair(CrashRun run) {
    long rewrites = run.rewrites();
    run.append();
    run.await(() -> !run.aof().isManifestCommitted() || run.rewrites() > rewrites);
    run.writeUntil(() -> run.rewrites() > rewrites);
  }

  private static void assertOnlyNeededFiles(RestartedNode restarted, boolean hasKeptFiles) {
    assertThat(names(restarted.files(), "(app|temp).*")).hasSize(3);
    assertThat(restarted.files().keySet().stream().anyMatch(it -> it.contains(AOF + ".kept-")))
        .as("kept files in %s", restarted.files().keySet())
        .isEqualTo(hasKeptFiles);
  }

  /** Follows the advice in the log. */
  private static List<String> loadKeptFiles(CrashRun run) {
    run.node().kill();
    try {
      Files.move(run.path(AOF), run.path("new"));
      Files.move(run.path(AOF + ".kept-1"), run.path(AOF));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return run.node()
        .storedLists(run.shard().name(), List.of(RestartedNode.LIST))
        .get(RestartedNode.LIST);
  }

  /** Returns the paths of the files in the AOF's directory whose names match. */
  private static List<String> names(Map<String, String> files, String pattern) {
    return files.keySet().stream()
        .filter(path -> path.matches("/node/shard-0/" + AOF + "/" + pattern))
        .toList();
  }

  /** Returns the newest file with a suffix such as {@link #BASE}, or else the path of the name. */
  private static Path find(CrashRun run, String target) {
    return target.startsWith(".")
        ? run.path("").resolve(names(run.node().disk().contents(), "app.*" + target).getLast())
        : run.path(target);
  }

  private static Path backUp(CrashRun run, String target) {
    try {
      Path backups = run.node().disk().directory("backups");
      return FileSlip.copy(find(run, target), backups.resolve("" + run.acknowledged().size()));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.ISO_8859_1);
  }
}
