package io.vedette.tests.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.ProcessId;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.function.IntFunction;

/** Queries and wait conditions for tests of single Vedette or Redis servers. */
public final class Servers {
  /** The timeout of every wait. It is generous, because a busy machine can be ten times slower. */
  public static final Duration WAIT_TIMEOUT = Duration.ofMinutes(2);

  /** {@link #WAIT_TIMEOUT} for socket reads. */
  public static final int TIMEOUT_MS = (int) WAIT_TIMEOUT.toMillis();

  /** Another process can take a port before it is bound, so the start is retried. */
  private static final int PORTS_TRIED = 3;

  private static final FreePorts PORTS = FreePorts.search();

  private Servers() {}

  /** Reserves {@code count} consecutive ports that no other test gets, and returns the first. */
  public static int ports(int count) {
    synchronized (PORTS) {
      return PORTS.block(count);
    }
  }

  /** Starts a server on a free port, and retries on another if that port was taken meanwhile. */
  public static <T> T onFreePort(IntFunction<T> start) {
    for (int tried = 1; ; tried++) {
      try {
        return start.apply(ports(1));
      } catch (AssertionError | ClusterException e) {
        if (tried == PORTS_TRIED || !String.valueOf(e.getMessage()).contains("in use")) {
          throw e;
        }
      }
    }
  }

  public static RespClient connect(Address at) throws IOException {
    return RespClient.connect(at, TIMEOUT_MS);
  }

  /** Sends one command on a new connection. */
  public static Reply call(Address at, String... command) throws IOException {
    try (RespClient client = connect(at)) {
      return client.call(command);
    }
  }

  /** The fields of a section of INFO. */
  public static Map<String, String> info(RespClient client, String section) throws IOException {
    Map<String, String> fields = new HashMap<>();
    for (String line : client.call("INFO", section).text().split("\r\n")) {
      int colon = line.indexOf(':');
      if (colon > 0) {
        fields.put(line.substring(0, colon), line.substring(colon + 1));
      }
    }
    return fields;
  }

  public static Map<String, String> info(Address at, String section) throws IOException {
    try (RespClient client = connect(at)) {
      return info(client, section);
    }
  }

  /** Returns one INFO field; empty if it is absent. */
  public static String info(RespClient client, String section, String field) throws IOException {
    return info(client, section).getOrDefault(field, "");
  }

  public static long peakResidentBytes(ProcessId process) throws IOException {
    return statusBytes(process, "VmHWM:");
  }

  public static long residentBytes(ProcessId process) throws IOException {
    return statusBytes(process, "VmRSS:");
  }

  /** Lowers the peak to the memory that the process uses now. */
  public static void resetPeakResidentBytes(ProcessId process) throws IOException {
    Files.writeString(Path.of("/proc/" + process.pid() + "/clear_refs"), "5");
  }

  /** Returns the resident pages of mapped files, which the kernel evicts at a memory limit. */
  public static long mappedFileBytes(ProcessId process) throws IOException {
    return statusBytes(process, "RssFile:");
  }

  private static long statusBytes(ProcessId process, String field) throws IOException {
    Path status = Path.of("/proc/" + process.pid() + "/status");
    return Files.readAllLines(status).stream()
        .filter(line -> line.startsWith(field))
        .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")) * 1024)
        .findFirst()
        .orElseThrow();
  }

  /** Returns the server's DEBUG DIGEST. */
  public static String digest(RespClient client) throws IOException {
    String digest = client.call("DEBUG", "DIGEST").text();
    assertThat(digest).matches("[0-9a-f]{40}");
    return digest;
  }

  public static String digest(Address at) throws IOException {
    try (RespClient client = connect(at)) {
      return digest(client);
    }
  }

  /** Waits until both servers hold the same non-empty data. */
  public static void awaitEqual(Address master, Address replica) {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .untilAsserted(() ->
            assertThat(digest(replica)).isNotEqualTo("0".repeat(40)).isEqualTo(digest(master)));
  }

  /** Sends REPLICAOF and waits until the link is up. */
  public static void follow(Address replica, Address master) throws IOException {
    assertThat(call(replica, "REPLICAOF", master.host(), Integer.toString(master.port())))
        .isEqualTo(new Reply.Text("OK"));
    awaitLink(replica);
  }

  /** Waits until a replica is in sync with its master. */
  public static void awaitLink(Address replica) {
    await()
        .atMost(WAIT_TIMEOUT)
        .ignoreExceptions()
        .until(() -> "up".equals(info(replica, "replication").get("master_link_status")));
  }

  /** Rewrites the AOF. The rewrite is only scheduled while a new AOF's base is being written. */
  public static void rewrite(RespClient client) throws IOException {
    assertThat(client.call("BGREWRITEAOF").text()).contains("file rewriting ");
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> {
          Map<String, String> info = info(client, "persistence");
          return info.get("aof_rewrite_in_progress").equals("0")
              && info.get("aof_rewrite_scheduled").equals("0");
        });
    assertThat(info(client, "persistence", "aof_last_bgrewrite_status")).isEqualTo("ok");
  }
}
