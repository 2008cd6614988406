package io.vedette.cli.command;

import io.vedette.cli.shell.ShellProcess;
import io.vedette.cli.shell.ShellSession;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.HostConfiguration;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.ClusterInventory;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.transport.ConnectionDirectives;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code cli}: a small replacement for {@code redis-cli} that finds the cluster by itself. */
@Command(
    name = CliCommand.NAME,
    description = {
      "Run Redis commands on a cluster or a single server.",
      "Without COMMAND, reads commands from standard input or a prompt. Exits with status 1 if"
          + " a reply is an error, except at the prompt."
    })
final class CliCommand implements Callable<Integer> {
  static final String NAME = "cli";

  private static final int CONNECT_TIMEOUT_MS = 10_000;
  private static final int MAX_PORT = 65_535;

  @Spec private CommandSpec spec;
  @Mixin private ClusterSelection cluster;

  @Option(names = "--help", usageHelp = true, description = "Show this help message and exit.")
  private boolean help;

  @Option(
      names = {"-h", "--host"},
      paramLabel = "HOST",
      description = "Connect to this host instead of a cluster's proxy (with -p: 127.0.0.1).")
  private String host;

  @Option(
      names = {"-p", "--port"},
      paramLabel = "PORT",
      description = "Connect to this port instead of a cluster's proxy (with -h: 6379).")
  private Integer port;

  @Option(names = "-n", paramLabel = "DB", description = "Database number (default: 0).")
  private int database;

  @Option(names = "-x", description = "Read the command's last argument from standard input.")
  private boolean readsLastArgument;

  @Option(
      names = "--raw",
      negatable = true,
      description = "Print values without quotes and types (default: unless on a terminal).")
  private Boolean raw;

  @Parameters(
      paramLabel = "COMMAND",
      description =
          "A command and its arguments, which are sent unchanged. Put all options before it.")
  private List<String> wordsFromFile = new ArrayList<>();

  private List<String> words = List.of();

  /**
   * Keeps the Redis command from the option parser, which would interpret {@code -1} or
   * {@code @name}.
   *
   * @param arguments the whole command line, starting with {@link #NAME}
   * @return the arguments before the Redis command
   */
  String[] takeCommand(String... arguments) {
    int start = 1;
    while (start < arguments.length
        && (arguments[start].startsWith("-") || arguments[start].startsWith("@"))) {
      OptionSpec option = spec.optionsMap().get(arguments[start]);
      start = Math.min(arguments.length, start + 1 + (option == null ? 0 : option.arity().min()));
    }
    words = List.of(arguments).subList(start, arguments.length);
    return Arrays.copyOf(arguments, start);
  }

  @Override
  public Integer call() throws IOException {
    List<String> command = command();
    List<Address> servers = namedServer();
    ClientAccess access;
    if (servers.isEmpty()) {
      ClusterInventory inventory = inventory();
      servers = proxies(inventory);
      access = inventory.access();
    } else {
      access = cluster.serverAccess();
    }
    List<String> failures = new ArrayList<>();
    for (Address server : servers) {
      try {
        return run(RespClient.connect(server, CONNECT_TIMEOUT_MS, access), server, command);
      } catch (IOException e) {
        failures.add("cannot connect to " + server + ": " + e.getMessage());
      }
    }
    throw new ClusterException(String.join("\n", failures));
  }

  private List<String> command() throws IOException {
    List<String> command =
        new ArrayList<>(wordsFromFile.stream().map(ByteStrings::encode).toList());
    command.addAll(ShellProcess.bytesOf(words));
    if (readsLastArgument) {
      if (command.isEmpty()) {
        throw new ParameterException(spec.commandLine(), "-x needs a COMMAND");
      }
      command.add(new String(System.in.readAllBytes(), StandardCharsets.ISO_8859_1));
    }
    return command;
  }

  private List<Address> namedServer() {
    if (port != null && (port < 1 || port > MAX_PORT)) {
      throw new ParameterException(spec.commandLine(), "--port must be 1 to " + MAX_PORT);
    }
    return host == null && port == null
        ? List.of()
        : List.of(
            new Address(
                host == null ? "127.0.0.1" : host,
                port == null ? ConnectionDirectives.DEFAULT_PORT : port));
  }

  private ClusterInventory inventory() {
    if (!cluster.isNamed() && cluster.local().flatMap(LocalCluster::running).isEmpty()) {
      throw new ClusterException(
          "no cluster is running in "
              + cluster.dir()
              + "; "
              + HostConfiguration.INSTALLED
                  .advice()
                  .orElse(
                      "start one with 'vedette up', or put -p PORT or --dir DIR before the command"));
    }
    return cluster.inventory();
  }

  private static List<Address> proxies(ClusterInventory inventory) {
    List<Address> proxies =
        inventory.members(ProcessRole.PROXY).stream()
            .filter(proxy -> proxy.condition() == ClusterInventory.Condition.RUNNING)
            .map(ClusterInventory.Entry::address)
            .toList();
    ClusterException.require(!proxies.isEmpty(), "no proxy is running; see 'vedette status'");
    return proxies;
  }

  private int run(RespClient client, Address server, List<String> command) {
    boolean hasPrompt =
        command.isEmpty() && ShellProcess.isInputTerminal() && ShellProcess.isOutputTerminal();
    try (client) {
      if (database != 0) {
        client.require("SELECT", Integer.toString(database));
      }
      // Blocking commands may wait for any time.
      client.setReadTimeoutMs(0);
      ShellSession session =
          new ShellSession(
              client, System.out, raw == null ? !ShellProcess.isOutputTerminal() : raw);
      if (command.isEmpty()) {
        session.runLines(System.in, hasPrompt ? server + "> " : "");
      } else {
        session.run(command);
      }
      ClusterException.require(
          !System.out.checkError(), "stopped, because standard output is closed or full");
      return session.hasFailed() && !hasPrompt ? 1 : 0;
    } catch (IOException e) {
      throw new ClusterException(server + ": " + e.getMessage(), e);
    }
  }
}
