package io.vedette.node;

import io.vedette.node.machine.HeapGoal;
import io.vedette.node.process.NodeProcess;
import io.vedette.node.process.ServerProcess;
import io.vedette.node.proxy.ProxyGuardian;
import io.vedette.protocol.config.Usage;
import io.vedette.protocol.process.MissingNames;
import io.vedette.protocol.process.ProcessSignals;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/**
 * Entry point of the processes that hold and serve data: {@code server [FILE] [--directive
 * value]...}, {@code node --config FILE} and {@code proxy --config FILE}.
 */
public final class NodeMain {
  private NodeMain() {}

  /** Starts what the first argument names; ends the process with status 1 if it cannot start. */
  public static void main(String[] args) {
    // Libraries format and change case as well: they too shall not follow the machine's locale.
    Locale.setDefault(Locale.ROOT);
    MissingNames.heedCommandLine();
    ProcessSignals.beServer();
    String role = args.length == 0 ? "" : args[0];
    List<String> rest = Arrays.asList(args).subList(Math.min(1, args.length), args.length);
    Optional<String> answer = new Usage(role, NodeMain.class, help(role)).answer(rest);
    if (answer.isPresent()) {
      System.out.println(answer.get());
      return;
    }
    try {
      switch (role) {
        case "server" -> ServerProcess.start(rest);
        case "node" -> NodeProcess.start(rest);
        case "proxy" -> {
          ProxyGuardian.start(rest);
          HeapGoal.begin();
        }
        default -> throw new IllegalArgumentException("usage: server|node|proxy ...");
      }
    } catch (Exception e) {
      System.err.println("vedette " + role + ": " + e.getMessage());
      System.exit(1);
    }
  }

  private static String help(String role) {
    return switch (role) {
      case "server" ->
          """
          usage: vedette server [FILE] [-] [--DIRECTIVE VALUE]...

          Serves one data set, as redis-server does and with its configuration files. FILE is such a
          file, - reads one from standard input, and what follows overrules both:

            vedette server /etc/redis/redis.conf --port 7000 --appendonly yes

          docs/CONFIGURATION.md has all directives.""";
      case "node" ->
          """
          usage: vedette node --config FILE [--DIRECTIVE VALUE]...

          Hosts copies of a database's shards, as its sentinels say. FILE must say name, port-base,
          control-port and sentinels; docs/CONFIGURATION.md has all directives.""";
      default ->
          """
          usage: vedette proxy --config FILE [--DIRECTIVE VALUE]...

          Runs a proxy, which lets clients use a sharded database as a single Redis server. FILE
          must set name, control-port and sentinels. See docs/CONFIGURATION.md for all
          directives.""";
    };
  }
}
