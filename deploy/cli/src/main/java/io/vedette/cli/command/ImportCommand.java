package io.vedette.cli.command;

import io.vedette.cli.importer.ImportOptions;
import io.vedette.cli.importer.ImportOptions.End;
import io.vedette.cli.importer.Importer;
import io.vedette.cli.importer.source.SourceUrl;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.option.CertificateFiles;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.cluster.view.ClusterView;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code import} command: copies the data of another server while that server stays in use. */
@Command(
    name = "import",
    description = {
      "Import all data from a running Redis or Valkey server, and keep copying new writes.",
      "Uses replication. If the source refuses replication, copies key by key with SCAN.",
      "Exits with status 0 if the source and the target match."
    })
final class ImportCommand implements Callable<Integer> {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "URL",
      description = {
        "redis://[[USER]:PASSWORD@]HOST[:PORT]: a master, or any node of a Redis Cluster.",
        "rediss://...: the same over TLS.",
        "redis-sentinel://HOST[:PORT][,...]/NAME: the master that the sentinels monitor as"
            + " NAME.",
        "Other users can see command lines. To hide a password, put the options in a file"
            + " and pass @FILE."
      })
  private String from;

  @Option(
      names = "--sentinel-auth",
      paramLabel = "[USER:]PASSWORD",
      description =
          "Credentials for the sentinels, encoded as in a URL (default: those in --from, if the"
              + " sentinels require a login).")
  private String sentinelAuth;

  @Option(
      names = "--to",
      paramLabel = "HOST:PORT",
      description = "Target proxy or server (default: the cluster's proxy).")
  private String to;

  /** Mutually exclusive options for ending the import. */
  private static final class Finish {
    @Option(
        names = "--once",
        description = "Exit as soon as the target is in sync (default: keep replicating).")
    private boolean once;

    @Option(
        names = "--switch",
        description =
            "Cut over: pause writes on the source, wait until the target has caught up,"
                + " then make the source reject writes.")
    private boolean switches;
  }

  @ArgGroup(exclusive = true, multiplicity = "0..1")
  private Finish finish = new Finish();

  @Option(
      names = "--check",
      description =
          "Copy nothing. Only name the source's modules, commands and settings that the target"
              + " lacks. Exits with status 1 if the import would not start, or if the source has"
              + " executed such commands.")
  private boolean checksOnly;

  @Option(
      names = "--replace",
      description =
          "Allow a target that is not empty. Imported keys overwrite keys with the same name.")
  private boolean replaces;

  @Option(
      names = "--copy-settings",
      description =
          "Copy the source's ACL users, maxmemory-policy, notify-keyspace-events, lua-time-limit"
              + " and timeout (default: only report differences). Does not change the user"
              + " 'default' or the user that the import logs in with.")
  private boolean copiesSettings;

  @Option(
      names = "--scan",
      description = "Copy key by key with SCAN, even if the source allows replication.")
  private boolean scans;

  @Option(
      names = "--skip-modules",
      description =
          "Skip module data (search indexes, JSON, time series, ...) and report what is skipped.")
  private boolean skipsModules;

  @Option(
      names = "--spool",
      paramLabel = "DIR",
      description =
          "Directory for buffering data that arrives faster than the target accepts it"
              + " (default: the temporary directory).")
  private Path spool = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(
      names = "--from-cacert",
      paramLabel = "FILE",
      description = "CA certificates for verifying the source.")
  private Path fromAuthorities;

  @Option(
      names = "--from-cert",
      paramLabel = "FILE",
      description = "Client certificate for the source.")
  private Path fromCertificate;

  @Option(names = "--from-key", paramLabel = "FILE", description = "Private key for --from-cert.")
  private Path fromKey;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() {
    SourceUrl source = SourceUrl.parse(from);
    ClientAccess sourceAccess =
        new ClientAccess(
            source.login().stream().toList(),
            new CertificateFiles(fromAuthorities, fromCertificate, fromKey)
                .encryption(
                    source.encrypted(),
                    "--from-cacert, --from-cert and --from-key require a rediss:// URL"));
    End end = finish.switches ? End.SWITCHED : finish.once ? End.IN_SYNC : End.NEVER;
    if (sentinelAuth != null && source.masterName().isEmpty()) {
      throw new ClusterException("--sentinel-auth requires a redis-sentinel:// URL");
    }
    ImportOptions options =
        new ImportOptions(
            end,
            checksOnly,
            scans,
            skipsModules,
            replaces,
            copiesSettings,
            spool,
            Optional.ofNullable(sentinelAuth).map(SourceUrl::parseLogin));
    Address target;
    ClientAccess access;
    if (to == null) {
      ClusterInventory roster = cluster.inventory();
      target =
          ClusterView.look(roster)
              .requireProxy(
                  "the cluster has no known proxy; specify the target with --to HOST:PORT");
      access = roster.access();
    } else {
      target = address(to);
      access = cluster.access();
    }
    return Importer.run(source, sourceAccess, target, access, options, System.out::println) ? 0 : 1;
  }

  private static Address address(String text) {
    try {
      return Address.parse(text);
    } catch (IllegalArgumentException e) {
      throw new ClusterException("invalid --to: " + e.getMessage(), e);
    }
  }
}
