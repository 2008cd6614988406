package io.vedette.cluster.option;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Timeout;
import io.vedette.cluster.local.HostConfiguration;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.local.MemberConfiguration;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterSurvey;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/**
 * The options that select a cluster: a local one by its directory, or any cluster by its sentinels.
 */
public final class ClusterSelection {
  @Mixin private ClusterDirectory directory;

  @Option(
      names = "--sentinel",
      paramLabel = "HOST:PORT",
      split = ",",
      description =
          "Connect to a cluster through one or more of its sentinels, instead of using --dir.")
  private List<String> sentinels;

  @Option(
      names = "--config",
      paramLabel = "FILE",
      description =
          "Authenticate with the credentials in the configuration file of a cluster"
              + " process, such as /etc/vedette/sentinel.conf.")
  private Path configuration;

  @Mixin private ConnectionOptions connectionOptions;

  /**
   * Selects the host's cluster, unless another is named or a local one is running. Only for
   * commands that change nothing, because the user may have meant a local cluster.
   */
  public void defaultTo(HostConfiguration host) {
    if (!isNamed() && host.sentinelFile().isPresent() && directory.cluster().running().isEmpty()) {
      configuration = host.sentinelFile().get();
      ClusterException.require(
          Files.isReadable(configuration),
          "cannot read " + configuration + "; run this command with sudo");
      System.err.println("using --config " + configuration);
    }
  }

  /** Returns the selected cluster's current inventory. Waits for stalled sentinels. */
  public ClusterInventory inventory() {
    return survey((addresses, access) ->
            ClusterSurvey.awaitThrough(
                addresses, access, Timeout.whileProgressing(), System.err::println))
        .inventory();
  }

  /** Finds the selected cluster's processes, and prepares to query them. */
  public ClusterSurvey survey() {
    return survey(ClusterSurvey::through);
  }

  private ClusterSurvey survey(BiFunction<List<Address>, ClientAccess, ClusterSurvey> discovery) {
    if (configuration != null) {
      MemberConfiguration member = readConfiguration();
      return discovery.apply(addresses(member), connectionOptions.orElse(member.access()));
    }
    if (sentinels != null) {
      return discovery.apply(addresses(), connectionOptions.access());
    }
    ClusterInventory inventory = directory.cluster().require().inventory();
    return ClusterSurvey.of(
        new ClusterInventory(
            inventory.shards(),
            inventory.replicas(),
            inventory.processes(),
            connectionOptions.orElse(inventory.access())));
  }

  private MemberConfiguration readConfiguration() {
    MemberConfiguration member = MemberConfiguration.read(configuration);
    String database = System.getenv().getOrDefault("VEDETTE_DATABASE", "");
    return database.isEmpty() ? member : member.withDatabase(database);
  }

  private List<Address> addresses(MemberConfiguration member) {
    return sentinels != null
        ? addresses()
        : List.of(
            member
                .sentinel()
                .orElseThrow(() ->
                    new ClusterException(
                        configuration
                            + " is not a sentinel configuration; also specify --sentinel"
                            + " HOST:PORT")));
  }

  /** Returns the cluster directory, whether or not it contains a cluster. */
  public Path dir() {
    return directory.cluster().dir();
  }

  /** Returns whether a cluster was selected explicitly. */
  public boolean isNamed() {
    return local().isEmpty() || directory.isNamed();
  }

  /** Returns the local cluster; empty if it was selected by sentinels or a configuration file. */
  public Optional<LocalCluster> local() {
    return sentinels == null && configuration == null
        ? Optional.of(directory.cluster())
        : Optional.empty();
  }

  /** Returns the credentials and TLS settings for a standalone server. */
  public ClientAccess access() {
    return connectionOptions.access();
  }

  /**
   * Like {@link #access}, with the defaults of {@code --config} or {@code --dir} if one is given.
   */
  public ClientAccess serverAccess() {
    if (configuration != null) {
      return connectionOptions.orElse(readConfiguration().access());
    }
    return isNamed() ? inventory().access() : access();
  }

  private List<Address> addresses() {
    try {
      return sentinels.stream().map(Address::parse).toList();
    } catch (IllegalArgumentException e) {
      throw new ClusterException("invalid --sentinel: " + e.getMessage(), e);
    }
  }
}
