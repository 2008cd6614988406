package io.vedette.cli.command;

import io.vedette.cli.hosts.HostPlan;
import io.vedette.cli.hosts.HostWriter;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.DatabaseName;
import io.vedette.cluster.certificate.LoadBalancerNames;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.runtime.file.FileErrors;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** The {@code init} command. */
@Command(
    name = "init",
    description = {
      "Generate the configuration for a new multi-host cluster. Each host gets a directory"
          + " with its node, sentinel and proxy configuration files and the shared secret."
    })
final class InitCommand implements Callable<Integer> {
  private static final int PASSWORD_BYTES = 24;
  private static final int MAX_PASSWORD_FILE_BYTES = 4_096;

  @Spec private CommandSpec spec;

  @Option(
      names = "--hosts",
      required = true,
      split = ",",
      paramLabel = "HOST",
      description =
          "Names or addresses that the hosts use to reach each other. Failover requires at"
              + " least three hosts.")
  private List<String> hosts;

  @Option(
      names = "--zones",
      split = ",",
      paramLabel = "ZONE",
      description = "Availability zone of each host, in the order of --hosts (default: none).")
  private List<String> zones = new ArrayList<>();

  @Option(
      names = "--shards",
      defaultValue = "1",
      description = "Number of shards (default: ${DEFAULT-VALUE}).")
  private int shards;

  @Mixin private InitialPlacementOption together;

  @Option(names = "--database", paramLabel = "NAME", description = DatabaseName.HELP)
  private String database = DatabaseName.DEFAULT.text();

  @Option(
      names = "--password-file",
      paramLabel = "FILE",
      description = "File with the clients' password on one line (default: generate a password).")
  private Path passwordFile;

  @Option(names = "--tls", description = "Generate certificates and use TLS for all connections.")
  private boolean tls;

  @Option(
      names = "--load-balancer",
      split = ",",
      paramLabel = "NAME",
      description =
          "Name or address of a load balancer, for the certificates of all hosts. Requires --tls.")
  private List<String> loadBalancers = new ArrayList<>();

  @Option(names = "--cache", description = DurabilityPreset.CACHE_HELP)
  private boolean isCache;

  @Mixin private StandbyOptions standby;

  @Option(
      names = "--dir",
      paramLabel = "DIR",
      defaultValue = "vedette-hosts",
      description = "Output directory; must be new or empty (default: ${DEFAULT-VALUE}).")
  private Path dir;

  @Option(
      names = "--installed",
      paramLabel = "DIR",
      defaultValue = "/etc/vedette",
      description =
          "Directory where the files will be installed on each host; {host} is replaced by"
              + " the host name (default: ${DEFAULT-VALUE}).")
  private String installed;

  @Option(
      names = "--data",
      paramLabel = "DIR",
      defaultValue = "/var/lib/vedette",
      description = "Data directory on each host (default: ${DEFAULT-VALUE}).")
  private String data;

  @Override
  public Integer call() {
    if (!tls && !loadBalancers.isEmpty()) {
      throw new ParameterException(
          spec.commandLine(),
          "--load-balancer requires --tls, because it affects only certificates");
    }
    HostPlan plan =
        new HostPlan(
            hosts,
            shards,
            tls,
            passwordFile == null ? newPassword() : readPassword(),
            installed,
            data,
            zones,
            isCache ? DurabilityPreset.CACHE : DurabilityPreset.SAFE,
            standby.directives(),
            new DatabaseName(database),
            together.validate(standby, List.of()).orElse(KeyPlacement.DEFAULT));
    System.out.print(new HostWriter(dir, new LoadBalancerNames(loadBalancers)).write(plan));
    System.out.println("written to " + dir);
    return 0;
  }

  private static String newPassword() {
    byte[] password = new byte[PASSWORD_BYTES];
    new SecureRandom().nextBytes(password);
    return HexFormat.of().formatHex(password);
  }

  private String readPassword() {
    String title = "--password-file " + passwordFile;
    try (InputStream in = Files.newInputStream(passwordFile)) {
      byte[] bytes = in.readNBytes(MAX_PASSWORD_FILE_BYTES + 1);
      // Editors add a byte order mark and line breaks.
      String text = new String(bytes, StandardCharsets.UTF_8).replaceAll("^\\uFEFF|[\\r\\n]+$", "");
      if (bytes.length > MAX_PASSWORD_FILE_BYTES || !text.matches("[^\\p{Cc}\\uFFFD]+")) {
        throw new ClusterException(title + " must hold the password as one line of UTF-8 text");
      }
      return text;
    } catch (IOException e) {
      throw new ClusterException(title + ": " + FileErrors.reason(e), e);
    }
  }
}
