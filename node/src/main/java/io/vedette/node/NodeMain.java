package io.vedette.node;

import io.vedette.node.machine.CompilerPriority;
import io.vedette.node.machine.ProcessMemory;
import io.vedette.node.process.NodeProcess;
import io.vedette.node.process.ProxyProcess;
import io.vedette.node.process.ServerProcess;
import io.vedette.node.process.StartedProcess;
import io.vedette.node.warmup.WarmUp;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.Usage;
import io.vedette.runtime.process.NegativeDnsCache;
import io.vedette.runtime.process.ParentProcess;
import io.vedette.runtime.process.ProcessSignals;
import io.vedette.runtime.process.StartupFailure;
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

  /** Starts the role that the first argument names. Exits with status 1 on failure. */
  public static void main(String[] args) {
    // Libraries also format text and convert case, and must not depend on the system locale.
    Locale.setDefault(Locale.ROOT);
    NegativeDnsCache.applyCommandLine();
    ProcessSignals.installServerHandlers();
    ParentProcess.onExit(() -> Runtime.getRuntime().halt(1));
    String role = args.length == 0 ? "" : args[0];
    List<String> rest = Arrays.asList(args).subList(Math.min(1, args.length), args.length);
    Optional<String> answer = new Usage(role, help(role)).answer(rest);
    if (answer.isPresent()) {
      System.out.println(answer.get());
      return;
    }
    try {
      StartedProcess process =
          switch (role) {
            case "server" -> ServerProcess.start(rest);
            case "node" -> NodeProcess.start(rest);
            case "proxy" -> {
              StartedProcess proxy = ProxyProcess.start(rest);
              ProcessMemory.start();
              yield proxy;
            }
            default -> throw new ConfigException("usage: server|node|proxy ...");
          };
      CompilerPriority.lower();
      WarmUp.start(process);
    } catch (Exception | Error e) {
      StartupFailure.exit(role, e);
    }
  }

  private static String help(String role) {
    return switch (role) {
      case "server" ->
          """
          usage: vedette server [FILE] [-] [--DIRECTIVE VALUE]...

          Runs a standalone server, like redis-server. FILE is a Redis configuration file; - reads
          the configuration from standard input. Directives on the command line override both:

            vedette server /etc/redis/redis.conf --port 6380 --appendonly yes
          With --sentinel, runs a sentinel for the Redis masters in FILE instead.

          See docs/reference/DIRECTIVES.md for all directives.\
          """;
      case "node" ->
          """
          usage: vedette node --config FILE [--DIRECTIVE VALUE]...

          Runs a cluster node, which hosts the shard copies (masters and replicas) that the
          sentinels assign to it. FILE must set name, port-base, control-port and sentinels.

          See docs/reference/DIRECTIVES.md for all directives.\
          """;
      default ->
          """
          usage: vedette proxy --config FILE [--DIRECTIVE VALUE]...

          Runs a proxy, which lets clients use a cluster as if it were a single server. FILE must
          set name, control-port and sentinels.

          See docs/reference/DIRECTIVES.md for all directives.\
          """;
    };
  }
}
