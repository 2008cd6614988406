package io.vedette.deploy.command;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.cluster.option.AnyCluster;
import io.vedette.cluster.option.CertificateFiles;
import io.vedette.cluster.view.ClusterView;
import io.vedette.cluster.view.Roster;
import io.vedette.deploy.migration.Migration;
import io.vedette.deploy.migration.Migration.End;
import io.vedette.deploy.migration.Migration.Wish;
import io.vedette.deploy.migration.SourceUrl;
import java.nio.file.Path;
import java.util.concurrent.Callable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code import}: another server's data come here while it is used. */
@Command(
    name = "import",
    description = {
      "Copy all data of a running Redis or Valkey into a database, and go on with what is written"
          + " there meanwhile.",
      "It follows as a replica does, and where that is refused it copies key by key.",
      "The exit status is 0 when both sides have the same."
    },
    mixinStandardHelpOptions = true)
final class ImportCommand implements Callable<Integer> {
  @Option(
      names = "--from",
      required = true,
      paramLabel = "URL",
      description = {
        "redis://[[USER]:PASSWORD@]HOST[:PORT]: a master, or any of a Redis Cluster",
        "rediss://...: the same by TLS",
        "redis-sentinel://HOST[:PORT][,...]/NAME: the master that sentinels know by this name",
        "Others see what a command line says: put it into a file, and say @FILE"
      })
  private String from;

  @Option(
      names = "--to",
      paramLabel = "HOST:PORT",
      description = "the database: a proxy or a server (default: the cluster's proxy)")
  private String to;

  /** At most one of them. */
  private static final class Finish {
    @Option(names = "--once", description = "end as soon as all is there (default: follow on)")
    private boolean once;

    @Option(
        names = "--switch",
        description =
            "then have the source take no more writes, once the last one is here; clients that"
                + " write wait for that moment")
    private boolean switches;
  }

  @ArgGroup(exclusive = true, multiplicity = "0..1")
  private Finish finish = new Finish();

  @Option(
      names = "--replace",
      description = "the database may have keys; the source's replace them")
  private boolean replaces;

  @Option(names = "--scan", description = "copy key by key, although the source may have replicas")
  private boolean scans;

  @Option(
      names = "--skip-modules",
      description = "leave out what modules keep (JSON, time series, ...), and say how many keys")
  private boolean skipsModules;

  @Option(
      names = "--spool",
      paramLabel = "DIR",
      description =
          "folder for what comes faster than the database takes it (default: that of temporary"
              + " files)")
  private Path spool = Path.of(System.getProperty("java.io.tmpdir"));

  @Option(
      names = "--from-cacert",
      paramLabel = "FILE",
      description = "authorities whose certificates are believed of the source")
  private Path fromAuthorities;

  @Option(names = "--from-cert", paramLabel = "FILE", description = "certificate to show there")
  private Path fromCertificate;

  @Option(names = "--from-key", paramLabel = "FILE", description = "its key")
  private Path fromKey;

  @Mixin private AnyCluster cluster;

  @Override
  public Integer call() {
    SourceUrl source = SourceUrl.parse(from);
    ClientAccess sourceAccess =
        new ClientAccess(
            source.login().stream().toList(),
            new CertificateFiles(fromAuthorities, fromCertificate, fromKey)
                .encryption(
                    source.encrypted(),
                    "--from-cacert, --from-cert and --from-key are for rediss://"));
    End end = finish.switches ? End.SWITCHED : finish.once ? End.IN_STEP : End.NEVER;
    Wish wish = new Wish(end, scans, skipsModules, replaces, spool);
    Address target;
    ClientAccess access;
    if (to == null) {
      Roster roster = cluster.roster();
      target =
          ClusterView.look(roster)
              .proxy()
              .orElseThrow(() -> new ClusterException("no proxy is known: say --to HOST:PORT"));
      access = roster.access();
    } else {
      target = address(to);
      access = cluster.access();
    }
    try (Migration migration =
        new Migration(source, sourceAccess, target, access, wish, System.out::println)) {
      return migration.run() ? 0 : 1;
    }
  }

  private static Address address(String text) {
    try {
      return Address.parse(text);
    } catch (IllegalArgumentException e) {
      throw new ClusterException("--to wants HOST:PORT: " + e.getMessage(), e);
    }
  }
}
