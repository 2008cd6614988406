package io.vedette.tests.process.backup;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.backup.storage.S3Storage;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** A SeaweedFS server on loopback that serves S3 and checks signatures. */
final class SeaweedServer implements AutoCloseable {
  static final String BUCKET = "s3://backups";
  static final String SECRET = "test-secret";

  private static final String IDENTITIES =
      """
      {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
        "credentials": [{"accessKey": "test-key", "secretKey": "%s"}]}]}
      """
          .replace("%s", SECRET);

  private final Process process;
  private final int s3Port;

  /** Starts the server without waiting for it. Skips the test if SeaweedFS is not installed. */
  SeaweedServer(String name) throws IOException {
    Path weed = RealTools.fromCache("seaweedfs", "weed");
    Path dir = TestDirectory.of(name);
    Files.writeString(dir.resolve("s3.json"), IDENTITIES);
    List<String> command = new ArrayList<>(List.of(weed.toString(), "server", "-s3"));
    command.addAll(
        List.of(
            "-dir=" + dir,
            "-ip=127.0.0.1",
            "-ip.bind=127.0.0.1",
            "-s3.ip.bind=127.0.0.1",
            "-master.telemetry=false",
            "-master.volumeSizeLimitMB=64",
            "-master.raftHashicorp",
            "-master.heartbeatInterval=100ms",
            "-master.electionTimeout=300ms",
            "-volume.max=100",
            "-volume.minFreeSpace=0",
            "-s3.port.iceberg=0",
            "-s3.config=" + dir.resolve("s3.json")));
    int port = Servers.ports(8);
    s3Port = port;
    for (String part : List.of("s3", "master", "volume", "filer")) {
      command.add("-" + part + ".port=" + port++);
      command.add("-" + part + ".port.grpc=" + port++);
    }
    process =
        new ProcessBuilder(command)
            .directory(dir.toFile())
            .redirectErrorStream(true)
            .redirectOutput(dir.resolve("weed.log").toFile())
            .start();
  }

  /** Returns once the bucket accepts files. SeaweedFS creates it on an administrator's write. */
  void awaitReady() {
    await()
        .atMost(WAIT_TIMEOUT)
        .pollInterval(Duration.ofMillis(50))
        .failFast("SeaweedFS has exited; see weed.log", () -> !process.isAlive())
        .ignoreExceptionsInstanceOf(IOException.class)
        .untilAsserted(() -> storage("ready").write("file", new byte[1]));
  }

  Map<String, String> environment() {
    return Map.of(
        "AWS_ENDPOINT_URL_S3", "http://127.0.0.1:" + s3Port,
        "AWS_REGION", "us-east-1",
        "AWS_ACCESS_KEY_ID", "test-key",
        "AWS_SECRET_ACCESS_KEY", SECRET,
        "AWS_SESSION_TOKEN", "");
  }

  BackupStorage storage(String prefix) {
    return S3Storage.at(BUCKET + "/" + prefix, environment());
  }

  @Override
  public void close() {
    process.destroyForcibly().onExit().join();
  }
}
