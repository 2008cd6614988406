package io.vedette.cli.command;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.certificate.AuthorityFiles;
import io.vedette.cluster.certificate.CertificateDirectories;
import io.vedette.cluster.certificate.LoadBalancerNames;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** The {@code certificates} command. */
@Command(
    name = "certificates",
    description = {
      "Create a certificate authority (CA) and TLS certificates for hosts.",
      "Each host gets a directory with its certificate, its private key, the cluster"
          + " secret, and a configuration file to include.",
      "If the output directory already contains a CA, that CA signs the new certificates. A renewed directory lacks the cluster secret, so that the host keeps its own."
    })
final class CertificatesCommand implements Callable<Integer> {
  private static final int MAX_DAYS = 1_000_000;

  @Spec private CommandSpec spec;

  @Parameters(
      index = "0",
      paramLabel = "DIR",
      description = "Output directory, which also stores the CA.")
  private Path directory;

  @Parameters(
      index = "1..*",
      arity = "0..*",
      paramLabel = "HOST[,ADDRESS]...",
      description = "Names and addresses of a host.")
  private List<String> hosts = new ArrayList<>();

  @Option(
      names = "--client",
      paramLabel = "NAME",
      description = "Create a client certificate, without the cluster secret. Can be repeated.")
  private List<String> clients = new ArrayList<>();

  @Option(
      names = "--load-balancer",
      split = ",",
      paramLabel = "NAME",
      description =
          "Add a load balancer's name or address to the certificates of all hosts, which renews them. Later certificates get it too.")
  private List<String> loadBalancers = new ArrayList<>();

  @Option(
      names = "--days",
      defaultValue = "825",
      description = "Validity of the certificates in days (default: ${DEFAULT-VALUE}).")
  private int days;

  @Option(
      names = "--installed",
      paramLabel = "DIR",
      description =
          "Directory where the files will be installed on each host; {host} is replaced by the host name (default: /etc/vedette).")
  private Path installed;

  @Option(
      names = "--renew",
      description = "Renew the certificates of all hosts and clients in DIR.")
  private boolean renewsAll;

  @Option(
      names = "--rotate-ca",
      paramLabel = "start|switch|finish",
      description =
          "Take one step of replacing the CA, and renew all certificates. Copy the directories to all hosts and clients before the next step.")
  private String rotationStep;

  @Override
  public Integer call() {
    if (hosts.isEmpty() && clients.isEmpty() && loadBalancers.isEmpty() && !isRenewal()) {
      throw new ParameterException(
          spec.commandLine(),
          "Specify a HOST, --client NAME, --load-balancer NAME, --renew or --rotate-ca");
    }
    if (days < 1 || days > MAX_DAYS) {
      throw new ParameterException(spec.commandLine(), "--days must be 1 to " + MAX_DAYS);
    }
    try {
      CertificateDirectories output =
          new CertificateDirectories(
              directory,
              Optional.ofNullable(installed),
              Duration.ofDays(days),
              System.out::println);
      LoadBalancerNames added = new LoadBalancerNames(loadBalancers);
      if (!loadBalancers.isEmpty() && hosts.isEmpty() && !output.hasHosts()) {
        throw new ClusterException(
            directory
                + " contains no host certificates; specify the directory of 'vedette init --tls', or a HOST");
      }
      if (rotationStep != null) {
        output.rotateAuthority(step());
      }
      added.addTo(directory);
      if (isRenewal()) {
        output.renewAll();
      } else if (!loadBalancers.isEmpty()) {
        output.renewHosts();
      }
      output.make(hosts);
      for (String client : clients) {
        output.makeClient(client);
      }
      System.out.println(
          "keep "
              + directory.resolve("ca.key")
              + " secret: anyone who has it can issue certificates that the cluster trusts");
      return 0;
    } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
      throw new ClusterException("cannot create certificates in " + directory + ": " + e, e);
    }
  }

  private boolean isRenewal() {
    return renewsAll || rotationStep != null;
  }

  private AuthorityFiles.RotationStep step() {
    return Stream.of(AuthorityFiles.RotationStep.values())
        .filter(step -> step.name().equalsIgnoreCase(rotationStep))
        .findAny()
        .orElseThrow(() ->
            new ParameterException(
                spec.commandLine(), "--rotate-ca must be start, switch or finish"));
  }
}
