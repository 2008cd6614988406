package io.vedette.embedded;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterLayout;
import io.vedette.cluster.local.ClusterOptions;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.process.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * Describes an embedded cluster. The defaults are those of {@code vedette up}: one shard with two
 * replicas on three nodes, three sentinels, write confirmation and an append-only file. Immutable.
 */
public final class VedetteClusterOptions {
  private final int nodes;
  private final int shards;
  private final OptionalInt replicas;
  private final int sentinels;
  private final int proxies;
  private final int zones;
  private final List<Setting> settings;
  private final Optional<Path> directory;

  VedetteClusterOptions() {
    this(
        ClusterOptions.defaults().nodes(),
        ClusterOptions.defaults().shards(),
        OptionalInt.empty(),
        ClusterOptions.defaults().sentinels(),
        1,
        0,
        List.of(),
        Optional.empty());
  }

  private VedetteClusterOptions(
      int nodes,
      int shards,
      OptionalInt replicas,
      int sentinels,
      int proxies,
      int zones,
      List<Setting> settings,
      Optional<Path> directory) {
    this.nodes = nodes;
    this.shards = shards;
    this.replicas = replicas;
    this.sentinels = sentinels;
    this.proxies = proxies;
    this.zones = zones;
    this.settings = settings;
    this.directory = directory;
  }

  public VedetteClusterOptions nodes(int count) {
    return new VedetteClusterOptions(
        count, shards, replicas, sentinels, proxies, zones, settings, directory);
  }

  public VedetteClusterOptions shards(int count) {
    return new VedetteClusterOptions(
        nodes, count, replicas, sentinels, proxies, zones, settings, directory);
  }

  /** Sets the replicas per shard. The default is 2, or fewer if there are not enough nodes. */
  public VedetteClusterOptions replicas(int count) {
    return new VedetteClusterOptions(
        nodes, shards, OptionalInt.of(count), sentinels, proxies, zones, settings, directory);
  }

  public VedetteClusterOptions sentinels(int count) {
    return new VedetteClusterOptions(
        nodes, shards, replicas, count, proxies, zones, settings, directory);
  }

  /** Sets the number of proxies. With more than one, Sentinel clients outlast a proxy's failure. */
  public VedetteClusterOptions proxies(int count) {
    return new VedetteClusterOptions(
        nodes, shards, replicas, sentinels, count, zones, settings, directory);
  }

  /** Spreads the members over this many availability zones. */
  public VedetteClusterOptions zones(int count) {
    return new VedetteClusterOptions(
        nodes, shards, replicas, sentinels, proxies, count, settings, directory);
  }

  /** Sets a directive, as {@code up --set DIRECTIVE=VALUE} does. */
  public VedetteClusterOptions set(String directive, String value) {
    List<Setting> all =
        Stream.concat(settings.stream(), Stream.of(Setting.parse(directive + "=" + value)))
            .toList();
    return new VedetteClusterOptions(
        nodes, shards, replicas, sentinels, proxies, zones, all, directory);
  }

  /** Uses a new or empty directory, whose data and logs remain after the cluster has closed. */
  public VedetteClusterOptions directory(Path path) {
    return new VedetteClusterOptions(
        nodes,
        shards,
        replicas,
        sentinels,
        proxies,
        zones,
        settings,
        Optional.of(path.toAbsolutePath()));
  }

  /**
   * Starts the cluster on free loopback ports, and waits until it is ready.
   *
   * @throws ClusterException if an option is refused or a member cannot start
   */
  public VedetteCluster start() {
    return start(
        ports ->
            ClusterLayout.choose(
                toClusterOptions(ports.block(1), false), ports.block(1), ports, Optional.empty()),
        _ -> List.of());
  }

  /**
   * @param arguments returns a member's directives beyond those of its file
   */
  VedetteCluster start(
      Function<FreePorts, ClusterLayout> layout, Function<ProcessRole, List<String>> arguments) {
    return VedetteCluster.start(directory, layout, proxies, arguments);
  }

  ClusterOptions toClusterOptions(int port, boolean isPortFixed) {
    return new ClusterOptions(
            nodes,
            shards,
            replicas.orElse(Math.min(ClusterOptions.defaults().replicas(), nodes - 1)),
            sentinels,
            port,
            isPortFixed,
            settings,
            zones)
        .withDefaults(DurabilityPreset.SAFE.settings());
  }
}
