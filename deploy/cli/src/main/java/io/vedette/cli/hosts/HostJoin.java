package io.vedette.cli.hosts;

import io.vedette.client.Address;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.certificate.CertificateDirectories;
import io.vedette.cluster.process.Launcher;
import io.vedette.control.ProcessDescriptor;
import io.vedette.control.SentinelDiscovery;
import io.vedette.control.SharedConfiguration;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.JoinQuery;
import io.vedette.control.wire.PeerAuthentication;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.file.FileErrors;
import java.io.IOException;
import java.net.DatagramSocket;
import java.net.InetSocketAddress;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Adds this machine to a running cluster, given the address of any member. The new processes are
 * configured like those of the existing hosts. Blocking.
 */
public final class HostJoin {
  private static final String SENTINEL = "sentinel";
  private static final String CLOSED = "closed.conf";
  private static final String KEY = "host.key";
  private static final String EXAMPLES = "share/config";
  private static final String DIR = "dir ";

  /**
   * The result of configuring the host.
   *
   * @param names the names of the new processes
   * @param sentinels the addresses of the Sentinel API
   */
  public record Joined(String host, List<String> names, List<Address> sentinels) {}

  private final Path directory;
  private final String database;
  private final List<String> roles;

  /**
   * @param directory contains the shared secret, and a certificate if the cluster uses TLS
   * @param isSentinel whether to add a sentinel instead of a node and a proxy
   */
  public HostJoin(Path directory, String database, boolean isSentinel) {
    this.roles = isSentinel ? List.of(SENTINEL) : List.of("node", "proxy");
    this.directory = directory.toAbsolutePath().normalize();
    this.database = database;
  }

  /**
   * Queries a member and writes the configuration files.
   *
   * @param member HOST, or HOST:PORT of its control port
   * @param announceAddress the address to announce; empty to let {@link CertifiedNames} choose
   * @param zone this machine's availability zone; empty for none
   */
  public Joined write(String member, Optional<String> announceAddress, String zone) {
    try {
      for (String role : roles) {
        requireUnused(file(role), Launcher.checkout().resolve(EXAMPLES));
      }
      List<Endpoint> members = SentinelDiscovery.members(List.of(member));
      CertifiedNames certified = certifiedNames();
      String host =
          announceAddress.isPresent()
              ? HostNames.parse(List.of(announceAddress.get())).getFirst()
              : certified.choose(ownAddress(members.getFirst()), HostNames::isOwn);
      Endpoint self = new Endpoint(host, ControlDirectives.DEFAULT_CONTROL_PORTS.getFirst());
      JoinQuery inquiry = new JoinQuery(self, admission());
      List<Endpoint> sentinels = new SentinelDiscovery(inquiry, Optional.empty()).find(members);
      List<ProcessDescriptor> processes =
          ProcessDescriptor.parse(first(inquiry, sentinels, ProcessDescriptor.SUBJECT));
      return write(inquiry, host, zone, processes, sentinels);
    } catch (JoinQuery.RefusedException e) {
      throw new ClusterException(
          e.getMessage()
              + "\nuse the control.secret of the other hosts, and pass their 'database' setting with --database (now "
              + database
              + ")",
          e);
    } catch (FileSystemException e) {
      throw new ClusterException(e.getFile() + ": " + FileErrors.reason(e), e);
    } catch (ConfigException | IOException e) {
      throw new ClusterException(e.getMessage(), e);
    }
  }

  /** Returns whether the host's certificate, if it has one, is valid for this name. */
  public boolean isCertified(String host) {
    return certifiedNames().accepts(host);
  }

  private CertifiedNames certifiedNames() {
    try {
      return new CertifiedNames(CertificateDirectories.names(directory));
    } catch (IOException | GeneralSecurityException e) {
      throw new ClusterException("cannot read host.crt in " + directory + ": " + e, e);
    }
  }

  /**
   * Refuses to replace a configuration file, unless it is an example that the package installed and
   * that has never stored data.
   */
  static void requireUnused(Path configuration, Path examples) throws IOException {
    if (!Files.exists(configuration)) {
      return;
    }
    Path example = examples.resolve(configuration.getFileName());
    if (!Files.exists(example) || Files.mismatch(configuration, example) >= 0) {
      throw new ClusterException(
          configuration + " already exists: this machine is, or was, a host of a cluster");
    }
    for (String line : Files.readAllLines(example)) {
      if (line.startsWith(DIR) && hasFiles(Path.of(line.substring(DIR.length())))) {
        throw new ClusterException(
            line.substring(DIR.length())
                + " contains data: this machine is, or was, a host of a cluster");
      }
    }
  }

  private static boolean hasFiles(Path directory) throws IOException {
    if (!Files.isDirectory(directory)) {
      return false;
    }
    try (Stream<Path> files = Files.list(directory)) {
      return files.findAny().isPresent();
    }
  }

  private Joined write(
      JoinQuery inquiry,
      String host,
      String zone,
      List<ProcessDescriptor> processes,
      List<Endpoint> sentinels)
      throws IOException {
    int number = freeNumber(processes, roles);
    List<String> names = new ArrayList<>();
    List<List<String>> configurations = new ArrayList<>();
    for (String role : roles) {
      List<Endpoint> alike =
          processes.stream()
              .filter(one -> one.role().equals(role) && one.isAlive())
              .map(ProcessDescriptor::control)
              .toList();
      if (alike.isEmpty()) {
        throw new ClusterException(
            "cannot copy the " + role + " configuration: the cluster has no running " + role);
      }
      String name = role.equals(SENTINEL) ? sentinelName(host) : role + "-" + number;
      names.add(name);
      configurations.add(
          new JoinedConfiguration(
                  SharedConfiguration.parse(first(inquiry, alike, SharedConfiguration.SUBJECT)),
                  host,
                  directory,
                  name,
                  zone)
              .lines(sentinels));
    }
    if (Files.exists(directory.resolve(KEY)) && !Files.exists(directory.resolve(CLOSED))) {
      own(directory.resolve(CLOSED), CertificateDirectories.configuration(directory));
    }
    for (int i = 0; i < roles.size(); i++) {
      requireFiles(configurations.get(i));
      own(file(roles.get(i)), configurations.get(i));
    }
    return new Joined(
        host,
        names,
        processes.stream()
            .filter(one -> one.role().equals("sentinel"))
            .map(one -> new Address(one.endpoint().host(), one.endpoint().port()))
            .toList());
  }

  /**
   * Names a sentinel after its host. A free number could be given out twice before either sentinel
   * starts, and a sentinel replaces a silent voter of the same name.
   */
  static String sentinelName(String host) {
    return SENTINEL + "-" + host.replace(':', '-');
  }

  List<String> roles() {
    return roles;
  }

  /** Returns the path of a role's configuration file. */
  public Path file(String role) {
    return directory.resolve(role + ".conf");
  }

  private PeerAuthentication admission() throws ConfigException {
    Path secret = directory.resolve(HostPlan.SECRET);
    if (Files.notExists(secret)) {
      throw new ClusterException(
          secret
              + " is missing; copy it from a host of the cluster or from the output of 'vedette"
              + " init'");
    }
    return PeerAuthentication.of(secret.toString(), Openness.NO, database, List.of("127.0.0.1"));
  }

  /** Finds the local address by a route lookup, without sending a packet. */
  private static String ownAddress(Endpoint member) throws IOException {
    InetSocketAddress there = new InetSocketAddress(member.host(), member.port());
    if (there.isUnresolved()) {
      throw new IOException("unknown host " + member.host());
    }
    try (DatagramSocket way = new DatagramSocket()) {
      way.connect(there);
      return way.getLocalAddress().getHostAddress().replaceFirst("%.*", "");
    }
  }

  private static String first(JoinQuery inquiry, List<Endpoint> members, String subject)
      throws IOException {
    IOException failure = null;
    for (Endpoint member : members) {
      try {
        return inquiry.ask(member, subject, true);
      } catch (IOException e) {
        failure = e;
      }
    }
    throw failure;
  }

  /**
   * Returns the highest number in use plus one. The number of a dead process stays reserved for its
   * replacement.
   */
  static int freeNumber(List<ProcessDescriptor> processes, List<String> roles) {
    int last = 0;
    for (ProcessDescriptor process : processes) {
      String number =
          process.name().replaceFirst("^(" + String.join("|", roles) + ")-(\\d{1,8})$", "$2");
      if (!number.equals(process.name())) {
        last = Math.max(last, Integer.parseInt(number));
      }
    }
    return last + 1;
  }

  private void requireFiles(List<String> configuration) {
    for (String line : configuration) {
      String[] words = line.split(" ");
      if (words.length == 2
          && (words[0].equals("include") || words[0].endsWith("-file"))
          && words[1].startsWith(directory + "/")
          && !Files.exists(Path.of(words[1]))) {
        throw new ClusterException(
            words[1]
                + " is missing, but the cluster's configuration requires it; create it with"
                + " 'vedette certificates'");
      }
    }
  }

  /** The file contains passwords, so only the owner of the shared secret may read it. */
  private void own(Path file, List<String> lines) throws IOException {
    PrivateFile.write(file, lines);
    PosixFileAttributes secret =
        Files.readAttributes(directory.resolve(HostPlan.SECRET), PosixFileAttributes.class);
    PosixFileAttributeView view = Files.getFileAttributeView(file, PosixFileAttributeView.class);
    if (!view.readAttributes().owner().equals(secret.owner())) {
      view.setOwner(secret.owner());
      view.setGroup(secret.group());
    }
  }
}
