package io.vedette.cluster.local;

import static java.util.stream.Collectors.joining;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.Directories;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.runtime.config.ConfigTokenizer;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Describes the cluster that last ran in a directory: its size and ports, read from the
 * configuration files that {@code up} wrote, and whether its nodes have data.
 *
 * @param members the configured processes, by name
 * @param hasData whether any node has a shard file
 * @param zones the number of availability zones; 0 for none
 * @param durability the settings of a {@link DurabilityPreset}, which the next start keeps
 * @param replicaPort the proxy's read-only port; 0 for none
 */
public record PreviousCluster(
    Shape shape,
    Map<String, ClusterMember> members,
    boolean hasData,
    int zones,
    List<ClusterOptions.Setting> durability,
    String database,
    int replicaPort) {
  private static final String CONFIG = ".conf";
  private static final String OFF = "no";

  /**
   * The initial size and rules. The sentinels also store them, so they must match existing data.
   */
  public record Shape(int nodes, int shards, int replicas, int sentinels, KeyPlacement placement) {
    @Override
    public String toString() {
      return String.format(
              Locale.ROOT,
              "--nodes %d --shards %d --replicas %d --sentinels %d",
              nodes,
              shards,
              replicas,
              sentinels)
          + placement.rules().stream().map(rule -> " --together '" + rule + "'").collect(joining());
    }
  }

  public PreviousCluster {
    members = Map.copyOf(members);
  }

  public Optional<Integer> proxyPort() {
    return Optional.ofNullable(members.get("proxy-1")).map(ClusterMember::port);
  }

  /**
   * Rejects a different cluster shape if the nodes have data, because neither the nodes nor the
   * sentinels can redistribute it at startup.
   */
  void requireNoData(Shape wanted, Path dir) {
    if (hasData) {
      throw new ClusterException(
          "the data in "
              + dir
              + " belongs to a cluster with "
              + shape
              + ", not "
              + wanted
              + ".\nOmit these options to keep using it, choose another directory with --dir, or"
              + " delete the data with --delete-data"
              + (shape.placement().equals(wanted.placement())
                  ? ""
                  : ".\nTo change the placement rules, start it and run 'vedette reshard --together'"));
    }
  }

  /**
   * Rejects another name, because the data directories belong to the database that created them.
   */
  void requireName(DatabaseName wanted, Path dir) {
    if (!database.equals(wanted.text())) {
      throw new ClusterException(
          "the database in "
              + dir
              + " is named "
              + database
              + " and cannot be renamed.\nOmit --database, choose another directory with --dir, or"
              + " delete the data with --delete-data");
    }
  }

  /** Returns the warning for a start with {@code --cache}; empty if it turns nothing off. */
  public Optional<String> cacheWarning(ClusterOptions options) {
    List<ClusterOptions.Setting> turnedOff =
        durability.stream()
            .filter(before -> !before.value().equalsIgnoreCase(OFF))
            .filter(before ->
                options.settings().contains(new ClusterOptions.Setting(before.directive(), OFF)))
            .toList();
    if (turnedOff.isEmpty()) {
      return Optional.empty();
    }
    return Optional.of(
        "warning: --cache turns off "
            + turnedOff.stream().map(ClusterOptions.Setting::directive).collect(joining(" and "))
            + " for the existing cluster, also in later runs of 'up'. A failure can now lose"
            + " acknowledged writes.\nTo undo this, run 'vedette down', then 'vedette up "
            + turnedOff.stream()
                .map(before -> "--set " + before.directive() + "=" + before.value())
                .collect(joining(" "))
            + "'");
  }

  /** Reads the directory; empty if no cluster has been configured there. */
  public static Optional<PreviousCluster> in(Path dir) {
    try {
      Map<String, Map<String, String>> configurations = configurations(dir.resolve("config"));
      return of(configurations, hasData(dir.resolve("data")));
    } catch (IOException e) {
      throw new ClusterException("cannot read " + dir + ": " + e.getMessage(), e);
    }
  }

  /**
   * @param configurations the directives of each process, by process name
   */
  static Optional<PreviousCluster> of(
      Map<String, Map<String, String>> configurations, boolean hasData) {
    Map<String, ClusterMember> members = new HashMap<>();
    configurations.forEach(
        (name, directives) -> member(name, directives).ifPresent(one -> members.put(name, one)));
    List<String> sentinels =
        members.values().stream()
            .filter(one -> one.role() == ProcessRole.SENTINEL)
            .map(ClusterMember::name)
            .sorted()
            .toList();
    if (sentinels.isEmpty()) {
      return Optional.empty();
    }
    List<ClusterOptions.Setting> durability =
        configurations.values().stream()
            .map(DurabilityPreset::settingsIn)
            .filter(it -> !it.isEmpty())
            .findFirst()
            .orElse(List.of());
    Map<String, String> told = configurations.get(sentinels.getFirst());
    try {
      Shape shape =
          new Shape(
              Integer.parseInt(told.get("nodes")),
              Integer.parseInt(told.get("shards")),
              Integer.parseInt(told.get("replicas")),
              sentinels.size(),
              placement(sentinels.getFirst(), told));
      return Optional.of(
          new PreviousCluster(
              shape,
              members,
              hasData,
              LocalZones.count(configurations.values()),
              durability,
              told.getOrDefault("database", DatabaseName.DEFAULT.text()),
              replicaPort(configurations)));
    } catch (NullPointerException | NumberFormatException e) {
      throw new ClusterException(
          "config/"
              + sentinels.getFirst()
              + ".conf lacks valid nodes, shards and replicas directives",
          e);
    }
  }

  private static KeyPlacement placement(String sentinel, Map<String, String> directives) {
    String rules = directives.getOrDefault("together", "");
    try {
      return rules.isEmpty() ? KeyPlacement.DEFAULT : KeyPlacement.of(List.of(rules.split(" ")));
    } catch (IllegalArgumentException e) {
      throw new ClusterException("config/" + sentinel + CONFIG + ": " + e.getMessage(), e);
    }
  }

  /** Ignores an invalid value, because the next start replaces the file. */
  private static int replicaPort(Map<String, Map<String, String>> configurations) {
    String port =
        configurations
            .getOrDefault("proxy-1", Map.of())
            .getOrDefault(ClusterLayout.REPLICA_PORT, "");
    return port.matches("\\d{1,5}") && Integer.parseInt(port) <= 65535 ? Integer.parseInt(port) : 0;
  }

  private static Optional<ClusterMember> member(String name, Map<String, String> directives) {
    for (ProcessRole role : ProcessRole.values()) {
      String plain = directives.get(role == ProcessRole.NODE ? "port-base" : "port");
      String port = "0".equals(plain) ? directives.get("tls-port") : plain;
      String control = directives.get("control-port");
      if (name.matches(role.command() + "-\\d+") && port != null && control != null) {
        return Optional.of(
            new ClusterMember(
                role,
                name,
                Integer.parseInt(port),
                Integer.parseInt(control),
                Integer.parseInt(directives.getOrDefault("http-port", "0"))));
      }
    }
    return Optional.empty();
  }

  /** The directives of each process, by its name. */
  private static Map<String, Map<String, String>> configurations(Path directory)
      throws IOException {
    Map<String, Map<String, String>> found = new TreeMap<>();
    if (!Files.isDirectory(directory)) {
      return found;
    }
    try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + CONFIG)) {
      for (Path file : files) {
        Map<String, String> directives = new HashMap<>();
        for (String line : Files.readAllLines(file)) {
          List<String> words = ConfigTokenizer.split(line).orElse(List.of());
          if (!words.isEmpty()) {
            directives.put(words.getFirst(), String.join(" ", words.subList(1, words.size())));
          }
        }
        String name = file.getFileName().toString();
        found.put(name.substring(0, name.length() - CONFIG.length()), directives);
      }
    }
    return found;
  }

  /** Looks for files in the shard directories, which are created with their first file. */
  private static boolean hasData(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    return Directories.dataFiles(directory, Integer.MAX_VALUE).stream()
        .anyMatch(file -> directory.relativize(file).getNameCount() > 2);
  }
}
