package io.vedette.node.subsystem.server;

import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.stats.CopyStats;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** Implements CONFIG GET, SET, REWRITE and RESETSTAT. */
public final class ConfigCommands {

  /** Writes the present values into the configuration file. */
  @FunctionalInterface
  public interface Rewriter {
    /**
     * Returns when the file is durable.
     *
     * @throws CommandError if there is no file or it cannot be written
     */
    void rewrite();
  }

  private final ConfigSet config;
  private final Rewriter rewriter;
  private final CopyStats stats;
  private final DebugAccess guarded;

  private ConfigCommands(
      ConfigSet config, DebugAccess guarded, Rewriter rewriter, CopyStats stats) {
    this.config = config;
    this.guarded = guarded;
    this.rewriter = rewriter;
    this.stats = stats;
  }

  /**
   * Adds the handlers.
   *
   * @param guarded who may set guarded directives, {@code enable-protected-configs}
   */
  public static void register(
      Commands commands,
      ConfigSet config,
      DebugAccess guarded,
      Rewriter rewriter,
      CopyStats stats) {
    ConfigCommands own = new ConfigCommands(config, guarded, rewriter, stats);
    commands
        .register("config|get", own::get)
        .register("config|set", own::set)
        .register("config|overrides", ConfigCommands::referToProxy)
        .register("config|unset", ConfigCommands::referToProxy)
        .register("config|rewrite", own::rewrite)
        .register("config|resetstat", own::resetStat)
        .register("config|help", HelpText.handler(HELP));
  }

  private static void referToProxy(Execution x) {
    throw new CommandError(
        "ERR only a cluster has database-wide settings; send this command to a proxy or sentinel");
  }

  private void get(Execution x) {
    Map<String, String> found = config.matching(arguments(x));
    x.reply().map(found.size());
    found.forEach((name, value) -> {
      x.reply().bulk(name);
      x.reply().bulk(value.getBytes(StandardCharsets.ISO_8859_1));
    });
  }

  private void set(Execution x) {
    try {
      config.change(arguments(x), guarded.allows(x.session()));
    } catch (InvalidValueException e) {
      throw new CommandError("ERR " + e.getMessage());
    }
    x.reply().ok();
  }

  /** Returns the arguments after the subcommand, with one char for each byte. */
  private static List<String> arguments(Execution x) {
    List<String> arguments = new ArrayList<>();
    for (int i = 2; i < x.argumentCount(); i++) {
      arguments.add(new String(x.bytes(), x.offset(i), x.length(i), StandardCharsets.ISO_8859_1));
    }
    return arguments;
  }

  private void rewrite(Execution x) {
    rewriter.rewrite();
    x.reply().ok();
  }

  private void resetStat(Execution x) {
    stats.reset();
    x.keyspace().stats().reset();
    x.reply().ok();
  }

  private static final String[] HELP = {
    "GET <pattern> [<pattern> ...]",
    "    Return the directives that match the glob-style patterns, with their values.",
    "SET <directive> <value> [<directive> <value> ...]",
    "    Set one or more directives atomically.",
    "RESETSTAT",
    "    Reset the statistics reported by INFO.",
    "REWRITE",
    "    Write the current configuration to the configuration file.",
  };
}
