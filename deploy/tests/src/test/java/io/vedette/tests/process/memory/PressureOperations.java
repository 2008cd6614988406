package io.vedette.tests.process.memory;

import static io.vedette.tests.process.Servers.info;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Takes the snapshots of {@link MemoryPressureIT}, on all masters at once, while clients write. */
final class PressureOperations {
  private static final String END_MARK_PREFIX = "$EOF:";

  private final PressureRun run;

  private final List<Address> masters;

  PressureOperations(PressureRun run) {
    this.run = run;

    this.masters = run.target().masters();
  }

  void save() throws IOException {
    startOnMasters("BGSAVE");
    awaitSnapshots("rdb_last_bgsave_status", "rdb_bgsave_in_progress");
  }

  void rewriteAof() throws IOException {
    startOnMasters("BGREWRITEAOF");
    awaitSnapshots("aof_last_bgrewrite_status", "aof_rewrite_in_progress", "aof_rewrite_scheduled");
  }

  /** Flushes while the snapshots hold the old data. */
  void flushDuringSave(PressureWriters writers) throws IOException {
    startOnMasters("BGSAVE");
    try (RespClient client = run.connect()) {
      run.send(client, List.of(List.of("FLUSHALL")));
    }
    awaitSnapshots("rdb_last_bgsave_status", "rdb_bgsave_in_progress");
    writers.awaitWrites(1);
  }

  /**
   * Makes the masters send a full resync. A replica in a cluster cannot be told to request one, so
   * this class acts as a further replica of every shard.
   */
  void resyncReplicas() throws IOException {
    if (run.target().isCluster()) {
      receiveSnapshots();
      return;
    }
    awaitReplicas();
    Address master = masters.getFirst();
    long before = fullResyncs(master);
    try (RespClient replica = run.connect(run.target().replicas().getFirst())) {
      replica.require("REPLICAOF", "NO", "ONE");
      replica.require("REPLICAOF", master.host(), Integer.toString(master.port()));
    }
    run.awaitThat("the full resync starts", () -> fullResyncs(master) > before);
    awaitReplicas();
  }

  /** Requests all snapshots at once and reads them in turn, so most masters have a slow replica. */
  private void receiveSnapshots() throws IOException {
    List<RespClient> links = new ArrayList<>();
    try {
      for (Address master : masters) {
        links.add(requestSnapshot(master));
      }
      for (int i = 0; i < masters.size(); i++) {
        assertThat(trySkipSnapshot(links.get(i).input()))
            .as("%s completes the resync", masters.get(i))
            .isTrue();
        links.get(i).close();
      }
    } finally {
      for (RespClient link : links) {
        link.close();
      }
    }
  }

  private RespClient requestSnapshot(Address master) throws IOException {
    RespClient link = run.connect(master);
    link.require("REPLCONF", "capa", "eof");
    link.send("PSYNC", "?", "-1");
    link.flush();
    return link;
  }

  /** Returns false if the master closes the connection in the middle of the snapshot. */
  private static boolean trySkipSnapshot(InputStream in) throws IOException {
    assertThat(readLine(in)).startsWith("+FULLRESYNC");
    String header = readLine(in);
    assertThat(header).startsWith(END_MARK_PREFIX);
    String endMark = header.substring(END_MARK_PREFIX.length());
    byte[] buffer = new byte[64 * 1024];
    String text = "";
    while (!text.contains(endMark)) {
      int length = in.read(buffer);
      if (length < 0) {
        return false;
      }
      text =
          text.substring(Math.max(0, text.length() - endMark.length()))
              + new String(buffer, 0, length, StandardCharsets.ISO_8859_1);
    }
    return true;
  }

  /** Reads a line, and skips the empty lines that a master sends as heartbeats. */
  private static String readLine(InputStream in) throws IOException {
    StringBuilder line = new StringBuilder();
    for (int next = in.read(); next != '\n' || line.isEmpty(); next = in.read()) {
      assertThat(next).as("the master keeps the connection").isNotNegative();
      if (next != '\n') {
        line.append((char) next);
      }
    }
    return line.toString().strip();
  }

  void awaitReplicas() {
    for (Address replica : run.target().replicas()) {
      run.awaitThat(
          "replica " + replica + " is in sync",
          () -> "up".equals(info(replica, "replication").get("master_link_status")));
    }
  }

  private static long fullResyncs(Address master) throws IOException {
    return Long.parseLong(info(master, "stats").get("sync_full"));
  }

  /** Starts a snapshot on each master, after any automatic AOF rewrite or full resync. */
  private void startOnMasters(String command) throws IOException {
    for (Address master : masters) {
      try (RespClient client = run.connect(master)) {
        run.awaitThat(
            master + " accepts " + command,
            () -> {
              Reply reply = client.call(command);
              boolean isBusy = reply.text().matches("ERR .*(already in progress|Another child).*");
              if (!isBusy) {
                run.check(command, reply);
              }
              return !isBusy;
            });
      }
    }
  }

  private void awaitSnapshots(String statusField, String... progressFields) throws IOException {
    for (Address master : masters) {
      try (RespClient client = run.connect(master)) {
        run.awaitThat(
            "the snapshot of " + master + " ends",
            () -> {
              Map<String, String> info = info(client, "persistence");
              return List.of(progressFields).stream().map(info::get).allMatch("0"::equals);
            });
        String status = info(client, "persistence", statusField);
        if (!status.equals("ok")) {
          run.addProblem(statusField + " of " + master + " is " + status);
        }
      }
    }
  }
}
