package io.vedette.tests.network;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.Directories;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.process.ProcessId;
import io.vedette.tests.process.RealTools;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Stream;

/**
 * A test network of three server hosts and one client host on one switch. Each server host has a
 * node, a sentinel and a proxy. Each shard has a copy on each server host, and all connections use
 * TLS, as configured by {@code vedette init}.
 *
 * <p>The hosts address each other by name, and their system messages are in German. Their addresses
 * are never used outside their network namespaces.
 */
final class TestHosts implements AutoCloseable {
  static final int COUNT = 3;
  private static final int CLIENT = 9;
  private static final int COPY_PORT = 7000;
  private static final int PROXY_PORT = 6379;
  private static final int SENTINEL_PORT = 26379;

  /** The timeout of polling requests. */
  private static final int LOOK_MS = 1_000;

  private static final String OPERATOR = "operator";
  static final List<String> ROLES = List.of("sentinel", "node", "proxy");

  private final String prefix = "vt" + ProcessHandle.current().pid() % 100_000 + "-";
  private final Path directory;
  private final Map<String, ProcessId> processes = new HashMap<>();
  private final Set<Integer> pluggedIn = new TreeSet<>();
  private final Map<String, InetAddress> addresses = new ConcurrentHashMap<>();
  private NameServer names;
  private HostFiles files;
  private Launcher processLauncher = Launcher.ofCheckout();

  private TestHosts(Path directory) {
    this.directory = directory;
  }

  /** Creates and configures the hosts, or skips the test if this machine cannot. */
  static TestHosts create(Path directory, int shards) throws IOException {
    RealTools.require("ip", "iproute2");
    RealTools.skipUnless(
        System.getProperty("user.name").equals("root"), "network namespaces need root");
    TestHosts hosts = new TestHosts(directory);
    try {
      hosts.build(shards);
      return hosts;
    } catch (IOException | RuntimeException e) {
      hosts.close();
      throw e;
    }
  }

  private void build(int shards) throws IOException {
    String hub = prefix + "sw";
    ip("netns add " + hub);
    ip("-n " + hub + " link add br0 type bridge");
    ip("-n " + hub + " link set br0 up");
    addMachine(CLIENT);
    for (int host = 1; host <= COUNT; host++) {
      addMachine(host);
    }
    names = onClient(() -> new NameServer(address(CLIENT), addresses));
    files = new HostFiles(directory, shards);
  }

  HostFiles files() {
    return files;
  }

  /** Connects a machine to the switch, and enters its name in the DNS. */
  void addMachine(int host) throws IOException {
    String hub = prefix + "sw";
    pluggedIn.add(host);
    addresses.put(name(host), InetAddress.ofLiteral("fd79::" + host));
    Files.createDirectories(resolver(host));
    Files.writeString(
        resolver(host).resolve("resolv.conf"), "nameserver " + address(CLIENT) + "\n");
    String name = prefix + host;
    ip("netns add " + name);
    ip("-n " + hub + " link add p" + host + " type veth peer name eth0 netns " + name);
    ip("-n " + hub + " link set p" + host + " master br0 up");
    ip("-n " + name + " addr add " + address(host) + "/64 dev eth0 nodad");
    ip("-n " + name + " link set eth0 up");
    ip("-n " + name + " link set lo up");
  }

  /** Gives the name of a host that is cut off to a machine with another address. */
  void replaceMachine(int host) {
    ip("-n " + prefix + host + " addr del " + address(host) + "/64 dev eth0");
    addresses.put(name(host), InetAddress.ofLiteral("fd79::1:" + host));
    ip("-n " + prefix + host + " addr add " + address(host) + "/64 dev eth0 nodad");
    heal(host);
  }

  /** Returns the directory whose files {@code ip netns exec} mounts over those in {@code /etc}. */
  private Path resolver(int host) {
    return Path.of("/etc/netns", prefix + host);
  }

  /** Returns the command prefix that runs a program on a host. */
  private String[] there(int host) {
    String[] language = {"env", "LC_ALL=C.UTF-8", "LANGUAGE=de"};
    return Stream.concat(Stream.of("ip", "netns", "exec", prefix + host), Stream.of(language))
        .toArray(String[]::new);
  }

  private void ip(String arguments) {
    List<String> command = new ArrayList<>(List.of("ip"));
    command.addAll(List.of(arguments.split(" ")));
    ExternalProgram.Output output = ExternalProgram.run(command, WAIT_TIMEOUT);
    if (output.status() != 0) {
      throw new IllegalStateException("ip " + arguments + ": " + output.text());
    }
  }

  interface Task<T> {
    T run() throws IOException;
  }

  /** Runs a task in the client host's network namespace, where its sockets then stay. */
  <T> T onClient(Task<T> task) throws IOException {
    int home = Namespaces.current();
    int there = Namespaces.named(prefix + CLIENT);
    try {
      Namespaces.enter(there);
      try {
        return task.run();
      } finally {
        Namespaces.enter(home);
      }
    } finally {
      Namespaces.close(there);
      Namespaces.close(home);
    }
  }

  /** Returns a host's address. It is IPv6, because all other tests cover IPv4. */
  private String address(int host) {
    return addresses.get(name(host)).getHostAddress();
  }

  /** Returns the host's DNS name. */
  static String name(int host) {
    return "db" + host;
  }

  /** Returns the host that has this DNS name. */
  static int number(String name) {
    return Integer.parseInt(name.substring("db".length()));
  }

  /** Starts or ends a DNS outage. */
  void silenceNames(boolean now) {
    names.silence(now);
  }

  /** Deletes a stopped host's data, to simulate a replacement machine. */
  void empty(int host) throws IOException {
    ROLES.forEach(role -> process(host, role).awaitExit());
    Directories.delete(files.installed(host).resolve("data"));
  }

  private Path config(int host, String role) {
    return files.installed(host).resolve(role + ".conf");
  }

  /** Creates the database user for {@link #vedette}, through one host's proxy. */
  void addOperator(int host) throws IOException {
    callWithLongTimeout(
        proxy(host), "ACL", "SETUSER", OPERATOR, "on", ">" + files.password(), "~*", "&*", "+@all");
  }

  /**
   * Runs a {@code vedette} command on the client host. It finds the cluster through the given
   * host's sentinel.
   */
  ExternalProgram.Output vedette(int host, String... arguments) throws IOException {
    return vedetteAsDefaultUser(
        host,
        Stream.concat(Stream.of(arguments), Stream.of("--user", OPERATOR)).toArray(String[]::new));
  }

  /** Like {@link #vedette}, with the login that {@code init} creates. */
  ExternalProgram.Output vedetteAsDefaultUser(int host, String... arguments) {
    List<String> line = new ArrayList<>(List.of(arguments));
    line.addAll(List.of("--sentinel", new Address(name(host), SENTINEL_PORT).toString()));
    line.addAll(List.of("--tls", "--cacert", files.authority().toString()));
    return run(CLIENT, line);
  }

  /** Runs {@code vedette join db1} on a new host. */
  ExternalProgram.Output join(int host, String... options) {
    List<String> line =
        new ArrayList<>(List.of("join", name(1), "--dir", files.installed(host).toString()));
    line.addAll(List.of(options));
    return run(host, line);
  }

  private ExternalProgram.Output run(int host, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of(there(host)));
    command.add("VEDETTE_BUILD=never");
    command.add("REDISCLI_AUTH=" + files.password());
    command.add(Launcher.ofCheckout().script());
    command.addAll(arguments);
    return ExternalProgram.run(command, WAIT_TIMEOUT);
  }

  /** Starts a program on the client host. It runs until the hosts are closed. */
  ProcessId startOnClient(Path log, String... command) throws IOException {
    ProcessBuilder builder =
        new ProcessBuilder(Stream.concat(Stream.of(there(CLIENT)), Stream.of(command)).toList());
    return ProcessId.of(
        builder.redirectErrorStream(true).redirectOutput(log.toFile()).start().pid());
  }

  /**
   * Gives later processes the C2 compiler, as in production. Only its code uses the CPU's AES
   * instructions.
   */
  void useFastEncryption() {
    processLauncher = processLauncher.withJvmOptions("-XX:TieredStopAtLevel=4");
  }

  /** Starts all processes of these hosts, as after a power cut. */
  void start(int... hosts) {
    for (int host : hosts) {
      ROLES.forEach(role -> start(host, role));
    }
  }

  void start(int host, String role) {
    List<String> arguments = List.of(role, "--config", config(host, role).toString());
    Launcher launcher = processLauncher.behind(there(host));
    processes.put(role + host, launcher.start(log(host, role), arguments));
  }

  ProcessId process(int host, String role) {
    return processes.get(role + host);
  }

  /** Kills all processes of a host at once. */
  void kill(int host) {
    ROLES.forEach(role -> process(host, role).signal("KILL"));
  }

  /** Silently drops all traffic to and from the host. */
  void cut(int host) {
    ip("-n " + prefix + "sw link set p" + host + " nomaster");
  }

  void heal(int host) {
    ip("-n " + prefix + "sw link set p" + host + " master br0");
  }

  Address copy(int host) {
    return new Address(address(host), COPY_PORT);
  }

  Address proxy(int host) {
    return new Address(address(host), PROXY_PORT);
  }

  Address sentinel(int host) {
    return new Address(address(host), SENTINEL_PORT);
  }

  Reply ask(Address at, String... command) throws IOException {
    return ask(at, LOOK_MS, command);
  }

  /** Sends a command with a timeout that suits an overloaded machine. */
  Reply callWithLongTimeout(Address at, String... command) throws IOException {
    return ask(at, TIMEOUT_MS, command);
  }

  private Reply ask(Address at, int timeoutMs, String... command) throws IOException {
    return onClient(() -> {
      try (RespClient client = RespClient.connect(at, timeoutMs, files.access())) {
        return client.call(command);
      }
    });
  }

  /** Epoch and revision of the topology that this host's sentinel knows. */
  String topology(int host) throws IOException {
    Address sentinel = sentinel(host);
    Map<String, Reply> told = callWithLongTimeout(sentinel, "SENTINEL", "TOPOLOGY").fields();
    return told.get("epoch").text() + "." + told.get("revision").text();
  }

  /** Returns the master's host according to this host's sentinel; 0 if unknown. */
  int masterBySentinel(int host) {
    try {
      Address sentinel = sentinel(host);
      Reply master = ask(sentinel, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", "shard-0");
      return number(master.items().getFirst().text());
    } catch (IOException | RuntimeException e) {
      return 0;
    }
  }

  /** Returns whether all sentinels reach all processes and both replicas are in sync. */
  boolean isWhole() {
    try {
      for (int host = 1; host <= COUNT; host++) {
        Address sentinel = sentinel(host);
        List<Reply> known = ask(sentinel, "SENTINEL", "TOPOLOGY").fields().get("processes").items();
        long alive =
            known.stream().filter(p -> p.fields().get("alive").equals(new Reply.Number(1))).count();
        if (alive != (long) COUNT * ROLES.size() || masterBySentinel(host) != masterBySentinel(1)) {
          return false;
        }
      }
      String info = ask(copy(masterBySentinel(1)), "INFO", "replication").text();
      return info.contains("role:master") && info.split("state=online").length == COUNT;
    } catch (IOException | RuntimeException e) {
      return false;
    }
  }

  /**
   * Returns the line before each logged stack trace. Ignores dumps of busy threads, which depend on
   * machine speed.
   */
  List<String> stackTraces() throws IOException {
    List<String> found = new ArrayList<>();
    for (int host = 1; host <= COUNT; host++) {
      for (String role : ROLES) {
        List<String> lines = Files.readAllLines(log(host, role));
        for (int i = 1; i < lines.size(); i++) {
          String before = lines.get(i - 1);
          if (lines.get(i).startsWith("\tat ")
              && !before.startsWith("\tat ")
              && !before.contains(" has been busy with one task ")) {
            found.add(role + "-" + host + ": " + before);
          }
        }
      }
    }
    return found;
  }

  /** Returns the end of each log, because CI does not keep the files. */
  String logTails() {
    StringBuilder tails = new StringBuilder();
    for (int host = 1; host <= COUNT; host++) {
      for (String role : ROLES) {
        tails.append("\n").append(role).append('-').append(host).append(":\n");
        tails.append(Launcher.tailOf(log(host, role)));
      }
    }
    return tails.toString();
  }

  private Path log(int host, String role) {
    return directory.resolve(role + "-" + host + ".log");
  }

  /** Kills all processes of all hosts, and waits until they are gone. */
  void killAll() {
    processes.values().forEach(process -> process.signal("KILL"));
    Await.until(WAIT_TIMEOUT, () -> processes.values().stream().noneMatch(ProcessId::isAlive));
  }

  /** Kills all processes and removes the hosts. */
  @Override
  public void close() throws IOException {
    killAll();
    if (names != null) {
      names.close();
    }
    for (int host : pluggedIn) {
      killRemaining(host);
      Directories.delete(resolver(host));
      ExternalProgram.run(List.of("ip", "netns", "del", prefix + host), WAIT_TIMEOUT);
    }
    ExternalProgram.run(List.of("ip", "netns", "del", prefix + "sw"), WAIT_TIMEOUT);
  }

  /** Kills the processes in a host's namespace that others have started, such as {@code join}. */
  private void killRemaining(int host) {
    ExternalProgram.run(List.of("ip", "netns", "pids", prefix + host), WAIT_TIMEOUT)
        .text()
        .lines()
        .filter(line -> line.matches("\\d+"))
        .map(Long::parseLong)
        .filter(pid -> pid != ProcessHandle.current().pid())
        .forEach(pid -> ProcessHandle.of(pid).ifPresent(ProcessHandle::destroyForcibly));
  }
}
