package io.vedette.cluster.local;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.cluster.process.FreePorts;
import io.vedette.cluster.process.ProcessId;
import io.vedette.runtime.config.ConfigTokenizer;
import io.vedette.transport.ConnectionDirectives;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Which processes make up a cluster, on which ports, and the configuration file of each.
 *
 * @param members sentinels, nodes, proxy: the order in which they start
 */
public record ClusterLayout(ClusterOptions options, List<ClusterMember> members) {
  static final String REPLICA_PORT = "proxy-replica-port";

  /** A local cluster is for development, so its writes do not wait for the disk. */
  static final List<Setting> NODE_DEFAULTS =
      List.of(new Setting("shutdown-on-sigterm", "save"), new Setting("appendfsync", "everysec"));

  /** The directives whose value is one argument, even with spaces. */
  private static final List<String> SINGLE_ARGUMENT = List.of("requirepass", "standby-of");

  private static final int SENTINEL_PORTS_PER_CLUSTER = 10;

  /** Keeps the sentinels' ports below the kernel's ephemeral range. */
  private static final int MAX_SENTINEL_PORT_BLOCKS = 500;

  private static final String SECRET_FILE = "config/control.secret";

  /** Chooses free ports, preferring the previous ones and then the defaults. */
  public static ClusterLayout choose(
      ClusterOptions options,
      int firstSentinelPort,
      FreePorts ports,
      Optional<PreviousCluster> former) {
    Map<String, ClusterMember> last = former.map(PreviousCluster::members).orElse(Map.of());
    return choose(options, firstSentinelPort, ports, former, last);
  }

  /**
   * @param last the members whose ports are to be kept
   */
  static ClusterLayout choose(
      ClusterOptions options,
      int firstSentinelPort,
      FreePorts ports,
      Optional<PreviousCluster> former,
      Map<String, ClusterMember> last) {
    if (options.portFixed() && !ports.takeFixed(options.port())) {
      throw new ClusterException(
          "port " + options.port() + " is in use; choose another with --port");
    }
    options.lastValue(REPLICA_PORT).ifPresent(value -> reserveReplicaPort(value.strip(), ports));
    int proxyPort = options.portFixed() ? options.port() : ports.near(options.port());
    List<ClusterMember> members = new ArrayList<>();
    int sentinelPort = preferredSentinelPort(options, firstSentinelPort);
    for (String name : names(ProcessRole.SENTINEL, options.sentinels(), last)) {
      ClusterMember before = last.get(name);
      sentinelPort =
          ports.near(before == null || before.port() == 0 ? sentinelPort : before.port());
      members.add(member(ports, ProcessRole.SENTINEL, name, sentinelPort, before));
      sentinelPort++;
    }
    for (String name : names(ProcessRole.NODE, options.nodes(), last)) {
      ClusterMember before = last.get(name);
      if (before == null) {
        members.add(newNode(ports, name, options.shards()));
        continue;
      }
      int port = before.port();
      int copies = Math.max(options.shards(), FreePorts.PORTS_PER_NODE);
      if (!ports.take(port, copies) && !ports.take(port, options.shards())) {
        port = ports.block(copies);
      }
      members.add(member(ports, ProcessRole.NODE, name, port, before));
    }
    members.add(member(ports, ProcessRole.PROXY, "proxy-1", proxyPort, last.get("proxy-1")));
    ClusterOptions placed = options;
    // An upgrade changes no setting, so an existing cluster opens no further port.
    int replicaPort = former.map(PreviousCluster::replicaPort).orElse(0);
    if (former.isEmpty() || replicaPort != 0) {
      placed =
          placed.withDefault(
              new Setting(REPLICA_PORT, Integer.toString(again(ports, replicaPort))));
    }
    return new ClusterLayout(placed, List.copyOf(members));
  }

  private static void reserveReplicaPort(String value, FreePorts ports) {
    if (!value.matches("\\d{1,5}") || Integer.parseInt(value) > 65535) {
      throw new ClusterException(
          "--set " + REPLICA_PORT + " must be 0 to 65535, not '" + value + "'");
    }
    int port = Integer.parseInt(value);
    if (port != 0 && !ports.takeFixed(port)) {
      throw new ClusterException(
          "port " + port + " is in use; choose another with --set " + REPLICA_PORT);
    }
  }

  /**
   * Moves the sentinels' default ports along with {@code --port}. Otherwise a second cluster would
   * take the ports of a stopped one, and receive its Sentinel clients.
   */
  static int preferredSentinelPort(ClusterOptions options, int configured) {
    if (!options.portFixed() || configured != ConnectionDirectives.DEFAULT_SENTINEL_PORT) {
      return configured;
    }
    int distance = options.port() - ClusterOptions.defaults().port();
    return configured
        + SENTINEL_PORTS_PER_CLUSTER * Math.floorMod(distance, MAX_SENTINEL_PORT_BLOCKS);
  }

  /** Keeps the previous names, because processes may have left and others joined. */
  private static List<String> names(ProcessRole role, int count, Map<String, ClusterMember> last) {
    List<String> before =
        last.values().stream()
            .filter(member -> member.role() == role)
            .map(ClusterMember::name)
            .sorted(
                Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
            .toList();
    return before.size() == count
        ? before
        : IntStream.rangeClosed(1, count).mapToObj(i -> role.command() + "-" + i).toList();
  }

  /** Puts the control port directly after the client ports, which shows that they are taken. */
  static ClusterMember newNode(FreePorts ports, String name, int shards) {
    int copies = Math.max(shards, FreePorts.PORTS_PER_NODE);
    int port = ports.block(copies + 1);
    return new ClusterMember(ProcessRole.NODE, name, port, port + copies, ports.block(1));
  }

  private static ClusterMember member(
      FreePorts ports, ProcessRole role, String name, int port, ClusterMember before) {
    int control = before == null ? 0 : before.controlPort();
    int http = before == null ? 0 : before.httpPort();
    return new ClusterMember(role, name, port, again(ports, control), again(ports, http));
  }

  private static int again(FreePorts ports, int before) {
    return before != 0 && ports.take(before) ? before : ports.block(1);
  }

  /** Returns the proxy's read-only port; 0 if it has none. */
  public int replicaPort() {
    return options.lastValue(REPLICA_PORT).map(String::strip).map(Integer::parseInt).orElse(0);
  }

  /** Returns the state of this cluster before any of its members has started. */
  public ClusterStateFile initialState(Path dir) {
    List<Running> none = members.stream().map(it -> new Running(it, ProcessId.NONE)).toList();
    return new ClusterStateFile(
        dir, options.shards(), options.replicas(), options.password().orElse(""), none);
  }

  /** Whether one cluster directory is a copy of the other. */
  static boolean haveSameSecret(Path dir, Path other) {
    try {
      return Files.mismatch(dir.resolve(SECRET_FILE), other.resolve(SECRET_FILE)) < 0;
    } catch (IOException _) {
      return false;
    }
  }

  /** Writes all configuration files, and creates the directories and the secret they refer to. */
  public void write(Path dir, Consumer<String> progress) throws IOException {
    Path secret = dir.resolve(SECRET_FILE);
    Files.createDirectories(secret.getParent());
    if (!Files.exists(secret)) {
      PrivateFile.writeSecret(secret);
    }
    for (ClusterMember member : members) {
      Files.createDirectories(member.dataDir(dir));
      Files.createDirectories(member.logFile(dir).getParent());
      replace(member.configFile(dir), configuration(member, dir), progress);
    }
  }

  /** Saves a file that loses settings, and warns. The warning omits values, such as passwords. */
  private static void replace(Path file, List<String> lines, Consumer<String> progress)
      throws IOException {
    List<String> previous = Files.exists(file) ? Files.readAllLines(file) : List.of();
    String lost =
        previous.stream()
            .filter(line -> !lines.contains(line))
            .map(line -> line.strip().split("\\s", 2)[0])
            .filter(directive -> !directive.isEmpty() && !directive.startsWith("#"))
            .distinct()
            .collect(Collectors.joining(", "));
    if (!lost.isEmpty()) {
      Path saved = file.resolveSibling(file.getFileName() + ".previous");
      PrivateFile.write(saved, previous);
      progress.accept(
          String.format(
              Locale.ROOT,
              "warning: this start replaces or drops %s in %s (saved as %s); pass your own"
                  + " settings with --set",
              lost,
              file,
              saved.getFileName()));
    }
    PrivateFile.write(file, lines);
  }

  /** The configuration of one process in redis.conf syntax. */
  List<String> configuration(ClusterMember member, Path dir) {
    List<String> lines = new ArrayList<>();
    lines.add("# Generated by 'vedette up', which replaces this file after a full stop.");
    lines.add("name " + member.name());
    lines.add("database " + options.database());
    lines.add("bind 127.0.0.1");
    lines.addAll(ports(member));
    lines.add("control-port " + member.controlPort());
    lines.add("http-port " + member.httpPort());
    lines.add("control-secret-file " + quoted(dir.resolve(SECRET_FILE).toString()));
    lines.add("sentinels " + sentinelControlAddresses());
    if (options.zones() > 0) {
      lines.add(LocalZones.line(member, options.zones()));
    }
    switch (member.role()) {
      case NODE -> {
        lines.add("dir " + quoted(member.dataDir(dir).toString()));
        options.password().ifPresent(password -> lines.add("masterauth " + quoted(password)));
        NODE_DEFAULTS.stream()
            .filter(setting -> !options.sets(setting.directive()))
            .forEach(setting -> lines.add(line(setting)));
      }
      case SENTINEL -> {
        lines.add("dir " + quoted(member.dataDir(dir).toString()));
        lines.add("quorum " + options.quorum());
        lines.add("nodes " + options.nodes());
        lines.add("shards " + options.shards());
        if (options.placement().hasRules()) {
          lines.add(
              options.placement().rules().stream()
                  .map(ClusterLayout::quoted)
                  .collect(Collectors.joining(" ", "together ", "")));
        }
        lines.add("replicas " + options.replicas());
        options.password().ifPresent(password -> lines.add("auth-pass " + quoted(password)));
      }
      case PROXY -> {
        lines.add("protected-mode yes");
        options
            .password()
            .ifPresent(password -> {
              lines.add("requirepass " + quoted(password));
              lines.add("masterauth " + quoted(password));
            });
      }
    }
    for (Setting setting : options.settings()) {
      if (setting.appliesTo(member.role()) || options.isClosed() && setting.isTlsSetting()) {
        lines.add(line(setting));
      }
    }
    return lines;
  }

  /** A TLS-only cluster has no plaintext ports. */
  private List<String> ports(ClusterMember member) {
    if (!options.isClosed()) {
      return List.of((member.role() == ProcessRole.NODE ? "port-base " : "port ") + member.port());
    }
    return List.of(
        "port 0",
        (member.role() == ProcessRole.NODE ? "port-base " : "tls-port ") + member.port(),
        "tls-replication yes");
  }

  private String sentinelControlAddresses() {
    return members.stream()
        .filter(member -> member.role() == ProcessRole.SENTINEL)
        .map(member -> member.controlAddress().toString())
        .collect(Collectors.joining(" "));
  }

  /** A value with spaces is several arguments, as in redis.conf. */
  private static String line(Setting setting) {
    boolean isOneArgument =
        setting.value().isEmpty() || SINGLE_ARGUMENT.contains(setting.directive());
    return setting.directive() + " " + (isOneArgument ? quoted(setting.value()) : setting.value());
  }

  /** Returns the setting for which {@link #configuration} writes this line. */
  static Setting parseLine(String line) {
    String[] parts = line.split("\\s+", 2);
    String directive = parts[0].toLowerCase(Locale.ROOT);
    String value = parts.length == 2 ? parts[1] : "";
    if (value.equals(quoted("")) || SINGLE_ARGUMENT.contains(directive)) {
      value = ConfigTokenizer.split(value).map(words -> String.join(" ", words)).orElse(value);
    }
    return new Setting(directive, value);
  }

  private static String quoted(String text) {
    boolean plain = text.chars().allMatch(c -> c > ' ' && c < 127 && "\"'\\#".indexOf(c) < 0);
    if (plain && !text.isEmpty()) {
      return text;
    }
    return '"' + text.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
  }
}
