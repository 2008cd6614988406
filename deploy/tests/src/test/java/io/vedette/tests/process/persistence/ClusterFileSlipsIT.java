package io.vedette.tests.process.persistence;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.Directories;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.ClusterView;
import io.vedette.runtime.file.OwnedDirectory;
import io.vedette.testkit.FileSlip;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Deletes, renames and replaces the files of running nodes and sentinels, and then stops the whole
 * cluster. Each restart must find the data, the users, the settings and the sentinels' state.
 */
class ClusterFileSlipsIT {
  enum Target {
    FILES,
    DIRECTORY
  }

  enum Hosts {
    ONE,
    ALL
  }

  enum Ending {
    STOP,
    CRASH
  }

  private static TestDeployment cluster;
  private static int rounds;

  @TempDir private Path older;

  @BeforeAll
  static void start() {
    cluster =
        TestDeployment.startSmall(
            "file-slips",
            1,
            "appendonly=yes",
            "confirm-writes=in-sync",
            TestDeployment.TOLERATE_STALLS);
  }

  @AfterAll
  static void stop() {
    cluster.close();
  }

  @ParameterizedTest
  @CsvSource({"DIRECTORY, DELETE, ALL, STOP", "FILES, REPLACE, ALL, CRASH"})
  @Tag("full")
  void whatIsInMemorySurvives(Target target, FileSlip slip, Hosts hosts, Ending ending)
      throws IOException {
    List<Path> directories =
        cluster.state().processes().stream()
            .map(Running::member)
            .filter(it -> it.role() != ProcessRole.PROXY)
            .filter(it -> hosts == Hosts.ALL || it.name().endsWith("-1"))
            .map(it -> it.dataDir(cluster.cluster().dir()))
            .toList();
    for (Path directory : directories) {
      FileSlip.copy(directory, older.resolve(directory.getFileName()));
    }
    String user = "user-" + ++rounds;
    String samples = Integer.toString(5 + rounds % 50);
    cluster.configure("maxmemory-samples", samples);
    assertThat(Servers.call(cluster.proxy(), "INCR", "rounds")).isEqualTo(new Reply.Number(rounds));
    Servers.call(cluster.proxy(), "ACL", "SETUSER", user, "on");
    Runnable stateIsStored = () -> assertStored(directories, user, samples);
    await().atMost(WAIT_TIMEOUT).ignoreExceptions().untilAsserted(stateIsStored::run);
    Map<Address, Long> rewrites = new HashMap<>();
    for (Address copy : cluster.copies()) {
      String node = cluster.state().nodeAt(copy).orElseThrow().member().name();
      if (directories.stream().anyMatch(it -> it.endsWith(node))) {
        rewrites.put(copy, rewrites(copy));
      }
    }
    ClusterView before = cluster.view();
    String sentinelId = sentinelId();
    long warnings = journalWarnings();

    List<ProcessId> all = cluster.state().processes().stream().map(Running::id).toList();
    // A running process would repair its files while this loop still changes them.
    ProcessId.signal("STOP", all);
    try {
      await().atMost(WAIT_TIMEOUT).until(() -> all.stream().allMatch(ProcessId::isHalted));
      for (Path directory : directories) {
        for (Path file : target == Target.FILES ? ownFiles(directory) : List.of(directory)) {
          slip.apply(file, older.resolve(directory.getParent().relativize(file)));
        }
      }
    } finally {
      ProcessId.signal("CONT", all);
    }
    if (ending == Ending.CRASH) {
      await().atMost(WAIT_TIMEOUT).ignoreExceptions().untilAsserted(stateIsStored::run);
      rewrites.forEach(
          (copy, count) -> await().atMost(WAIT_TIMEOUT).until(() -> rewrites(copy) > count));
      if (slip != FileSlip.OVERWRITE) {
        await().atMost(WAIT_TIMEOUT).until(() -> journalWarnings() > warnings);
      }
      ProcessId.signal("KILL", all);
      all.forEach(ProcessId::awaitExit);
    } else {
      cluster.cluster().down(System.out::println);
    }

    stateIsStored.run();
    cluster.state().processes().forEach(cluster::restart);
    cluster.awaitReady();
    assertThat(Servers.call(cluster.proxy(), "GET", "rounds").text()).isEqualTo("" + rounds);
    assertThat(sentinelId()).isEqualTo(sentinelId);
    assertThat(cluster.view().shards().getFirst().epoch())
        .isGreaterThan(before.shards().getFirst().epoch());
  }

  static Stream<Arguments> allSlips() {
    List<Arguments> all = new ArrayList<>();
    for (Target target : Target.values()) {
      for (FileSlip slip : FileSlip.values()) {
        for (Hosts hosts : Hosts.values()) {
          Stream.of(Ending.values()).forEach(it -> all.add(Arguments.of(target, slip, hosts, it)));
        }
      }
    }
    return all.stream();
  }

  @ParameterizedTest
  @MethodSource("allSlips")
  @Tag("release")
  void whatIsInMemorySurvivesEverySlip(Target target, FileSlip slip, Hosts hosts, Ending ending)
      throws IOException {
    whatIsInMemorySurvives(target, slip, hosts, ending);
  }

  private static List<Path> ownFiles(Path directory) throws IOException {
    return Directories.dataFiles(directory, Integer.MAX_VALUE).stream()
        .filter(file -> !file.toString().matches(".*(aside-|\\.kept-|\\.new).*"))
        .toList();
  }

  private static void assertStored(List<Path> directories, String user, String samples) {
    for (Path directory : directories) {
      assertThat(directory.resolve("users")).content().contains(user);
      assertThat(directory.resolve("settings")).content().containsPattern("samples\\s+" + samples);
      assertThat(directory.resolve("vedette-identity")).exists();
      boolean isNode = directory.getFileName().toString().startsWith("node");
      for (String name :
          isNode ? List.of("topology") : List.of("sentinel-id", "sentinel-1.journal", "history")) {
        assertThat(directory.resolve(name)).isNotEmptyFile();
      }
    }
  }

  private static long rewrites(Address copy) throws IOException {
    return Long.parseLong(Servers.info(copy, "persistence").get("aof_rewrites"));
  }

  private static String sentinelId() throws IOException {
    return Servers.call(cluster.sentinels().getFirst(), "SENTINEL", "MYID").text();
  }

  private static long journalWarnings() throws IOException {
    Running sentinel = cluster.state().members(ProcessRole.SENTINEL).getFirst();
    return Files.readAllLines(sentinel.member().logFile(cluster.cluster().dir())).stream()
        .filter(line -> line.contains(".journal was deleted, renamed or replaced"))
        .count();
  }

  @ParameterizedTest
  @ValueSource(booleans = {false, true})
  @Tag("full")
  void aMountPointIsNotRecreatedOnTheDiskBelow(boolean isBound, @TempDir Path parent)
      throws IOException {
    Path mountPoint = Files.createDirectory(parent.resolve("mount point"));
    List<String> mount =
        isBound
            ? List.of("mount", "--bind", older.toString(), mountPoint.toString())
            : List.of("mount", "-t", "tmpfs", "tmpfs", mountPoint.toString());
    RealTools.skipUnless(RealTools.run(mount).status() == 0, "mounting needs root");
    OwnedDirectory directory;
    try {
      directory = new OwnedDirectory(Files.createDirectory(mountPoint.resolve("data")));
    } finally {
      RealTools.run(List.of("umount", mountPoint.toString())).ofSuccess();
    }
    assertThatThrownBy(directory::create).hasMessageContaining(mountPoint + "; mount it again");
    assertThat(mountPoint).isEmptyDirectory();
    RealTools.run(mount).ofSuccess();
    try {
      directory.create();
      assertThat(directory.path()).isDirectory();
    } finally {
      RealTools.run(List.of("umount", mountPoint.toString())).ofSuccess();
    }
  }

  /** As when the host deletes a container's volume. */
  @Test
  @Tag("full")
  void aDeletedMountNeedsItsDataFetchedBeforeARestart(@TempDir Path mountPoint) throws IOException {
    Path volume = Files.createDirectory(older.resolve("volume"));
    List<String> mount = List.of("mount", "--bind", volume.toString(), mountPoint.toString());
    RealTools.skipUnless(RealTools.run(mount).status() == 0, "mounting needs root");
    try {
      OwnedDirectory directory = new OwnedDirectory(mountPoint);
      Files.delete(volume);
      assertThatThrownBy(directory::create).hasMessageContaining("fetch any data first");
    } finally {
      RealTools.run(List.of("umount", mountPoint.toString())).ofSuccess();
    }
  }
}
