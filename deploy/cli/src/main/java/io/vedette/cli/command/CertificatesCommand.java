package io.vedette.cli.command;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.certificate.CertificateDirectories;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code certificates}. */
@Command(
    name = "certificates",
    description = {
      "Create a certificate authority (CA) and TLS certificates for hosts.",
      "Each host gets a directory with its certificate, its private key, the cluster"
          + " secret, and a configuration file to include.",
      "If the output directory already contains a CA, that CA signs the new certificates."
    },
    mixinStandardHelpOptions = true)
final class CertificatesCommand implements Callable<Integer> {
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
      names = "--days",
      defaultValue = "825",
      description = "Validity of the certificates in days (default: ${DEFAULT-VALUE}).")
  private int days;

  @Option(
      names = "--installed",
      paramLabel = "DIR",
      defaultValue = "/etc/vedette",
      description =
          "Directory where the files will be installed on each host (default:"
              + " ${DEFAULT-VALUE}).")
  private Path installed;

  @Override
  public Integer call() {
    if (hosts.isEmpty() && clients.isEmpty()) {
      throw new ParameterException(spec.commandLine(), "Specify a HOST or --client NAME");
    }
    try {
      CertificateDirectories output =
          new CertificateDirectories(directory, installed, Duration.ofDays(days));
      for (Path made : output.make(hosts)) {
        System.out.println(made + ": copy its contents to " + installed + " on that host");
      }
      for (String client : clients) {
        System.out.println(output.makeClient(client) + ": give its contents to that client");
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
}
