package io.vedette.drill.site;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.cluster.view.SiteClient;
import io.vedette.protocol.aof.LostWritesHeader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** One of the two temporary clusters of the site drill: two nodes, a sentinel and a proxy. */
final class DrillSite {
  private static final int TIMEOUT_MS = 15_000;

  private final LocalCluster cluster;
  private final ClusterOptions options;
  private ClusterStateFile state;

  DrillSite(Path directory, int shards, int port, List<Setting> settings) {
    this.cluster = new LocalCluster(directory, Launcher.ofCheckout());
    this.options =
        new ClusterOptions(2, shards, 1, 1, port, false, settings)
            .withDefaults(DurabilityPreset.SAFE.settings());
  }

  void start() {
    state = cluster.up(options, Timeout.whileProgressing(), _ -> {});
  }

  /** Kills all processes at once. */
  void kill() {
    List<ProcessId> processes =
        state.processes().stream().map(ClusterStateFile.Running::id).toList();
    ProcessId.signal("KILL", processes);
    processes.forEach(ProcessId::awaitExit);
  }

  void destroy() {
    if (Files.exists(cluster.dir())) {
      cluster.destroy();
    }
  }

  Address proxy() {
    return state.proxy();
  }

  SiteClient client() {
    return new SiteClient(state.inventory());
  }

  Reply call(String... command) throws IOException {
    try (RespClient client = RespClient.connect(proxy(), TIMEOUT_MS)) {
      return client.call(command);
    }
  }

  Map<String, List<String>> readLists() throws IOException {
    Map<String, List<String>> lists = new HashMap<>();
    for (int i = 0; i < SiteWrites.LISTS; i++) {
      Reply values = call("LRANGE", SiteWrites.keyOf(i), "0", "-1");
      if (values instanceof Reply.Failure(String message)) {
        throw new IOException(proxy() + ": " + message);
      }
      lists.put(SiteWrites.keyOf(i), values.items().stream().map(Reply::text).toList());
    }
    return lists;
  }

  /** Returns the content of all lost-writes files, with one char per byte. */
  String readLostWrites() throws IOException {
    StringBuilder text = new StringBuilder();
    for (ClusterStateFile.Running node : state.members(ProcessRole.NODE)) {
      for (int k = 0; k < options.shards(); k++) {
        Path directory =
            node.member()
                .dataDir(cluster.dir())
                .resolve("shard-" + k)
                .resolve(LostWritesHeader.DIRECTORY);
        try (Stream<Path> files =
            Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
          for (Path file : files.toList()) {
            text.append(Files.readString(file, StandardCharsets.ISO_8859_1));
          }
        }
      }
    }
    return text.toString();
  }
}
