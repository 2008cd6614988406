package io.vedette.tests.process.backup;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.vedette.backup.StoredBackup;
import io.vedette.backup.schedule.BackupStatus;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.S3Storage;
import io.vedette.client.Address;
import io.vedette.client.RespClient;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.Launcher;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/** Tests the S3 storage and scheduled backups against a real S3 server. */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
class S3BackupIT extends BackupStorageContract {
  /** A file size that needs a multipart upload. */
  private static final int LARGE_BYTES = 6 << 20;

  private static SeaweedServer server;

  @BeforeAll
  static void start() throws IOException {
    server = new SeaweedServer("backup-s3");
    server.awaitReady();
  }

  @AfterAll
  static void stop() {
    if (server != null) {
      server.close();
    }
  }

  @Override
  BackupStorage storage(String name) {
    return server.storage(name);
  }

  /** Runs first, because a new SeaweedFS server delays its first multipart upload for 15 s. */
  @Test
  @Order(1)
  void scheduledBackupsContinueWhenTheirSentinelDies() throws Exception {
    try (TestDeployment cluster = Servers.onFreePort(S3BackupIT::startCluster);
        RespClient client = cluster.connect()) {
      client.call("CONFIG", "SET", "rdbcompression", "no");
      client.call("SETRANGE", "large", Integer.toString(LARGE_BYTES), "x");
      String destination = SeaweedServer.BUCKET + "/scheduled";
      client.call("ACL", "SETUSER", "limited", "on", "nopass", "+config");
      try (RespClient limited = cluster.connect()) {
        // A new user reaches the proxy's threads asynchronously.
        await().atMost(WAIT_TIMEOUT).until(() -> limited.call("AUTH", "limited", "any").is("OK"));
        assertThat(limited.call("CONFIG", "SET", "backup-destination", destination).text())
            .startsWith("NOPERM");
      }
      String[] set = {"CONFIG", "SET", "backup-destination", destination, "backup-archive", "yes"};
      assertThat(client.call(set).text()).isEqualTo("OK");
      assertThat(client.call("CONFIG", "GET", "backup-*").fields().get("backup-archive").text())
          .isEqualTo("yes");

      BackupStatus first = awaitHealthy(cluster.sentinels().getLast(), "");
      BackupStorage backups = storage("scheduled/backups");
      String oldest = backups.list().getFirst();
      StoredBackup backup = StoredBackup.open(backups.directory(oldest));
      backup.verify(_ -> {});
      assertThat(backup.manifest().files()).hasSize(2).anyMatch(file -> file.bytes() > LARGE_BYTES);
      assertThat(backup.settings()).doesNotContainKey("backup-destination");

      Running runner =
          cluster.state().processes().stream()
              .filter(process -> process.member().name().equals(first.sentinel()))
              .findAny()
              .orElseThrow();
      cluster.kill(runner);
      Address survivor =
          cluster.sentinels().stream()
              .filter(sentinel -> sentinel.port() != runner.member().port())
              .findAny()
              .orElseThrow();
      awaitHealthy(survivor, first.sentinel());
      assertThat(backups.list()).as("a takeover keeps the schedule").containsExactly(oldest);

      Servers.call(
          survivor,
          "CONFIG",
          "SET",
          "backup-interval",
          "1s",
          "backup-retention",
          "1s",
          "backup-retention-grace",
          "1s");
      await().atMost(WAIT_TIMEOUT).until(() -> backups.directory(oldest).list().isEmpty());
    }
  }

  private static TestDeployment startCluster(int port) {
    List<String> env = new ArrayList<>(List.of("env"));
    server.environment().forEach((name, value) -> env.add(name + "=" + value));
    Path dir = TestDirectory.of("scheduled-backups");
    new LocalCluster(dir, Launcher.ofCheckout().behind(env.toArray(String[]::new)))
        .up(
            new ClusterOptions(1, 2, 0, 3, port, true, DurabilityPreset.OFF),
            Timeout.whileProgressing(),
            System.out::println);
    return TestDeployment.of(dir);
  }

  /** Waits until a sentinel other than {@code former} has a backup and a current archive. */
  private static BackupStatus awaitHealthy(Address sentinel, String former) {
    long sinceMs = System.currentTimeMillis();
    return await()
        .atMost(WAIT_TIMEOUT)
        .until(
            () -> BackupStatus.parse(Servers.call(sentinel, "INFO", "sentinel").text()),
            status ->
                !status.sentinel().equals(former)
                    && status.error().isEmpty()
                    && status.ageSeconds() >= 0
                    && status.archiveLagMs() >= 0
                    && status.archiveLagMs() < System.currentTimeMillis() - sinceMs);
  }

  @Test
  void aWrongSecretIsReportedWithoutTheSecret() {
    Map<String, String> environment = new HashMap<>(server.environment());
    environment.put("AWS_SECRET_ACCESS_KEY", "mistyped");
    assertThatThrownBy(() -> S3Storage.at(SeaweedServer.BUCKET + "/x", environment).list())
        .hasMessageContainingAll("HTTP 403", "check the S3 credentials")
        .hasMessageNotContaining("mistyped");
  }
}
