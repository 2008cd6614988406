package io.vedette.node.proxy.client;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.UnsupportedCommands;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.topology.Topology;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * The proxy's error replies for invalid or unsupported commands. They use Redis's text where Redis
 * has the same error.
 */
public final class CommandErrors {
  public static final String CROSS_SLOT = "CROSSSLOT Keys in request don't hash to the same slot";
  public static final String BAD_NUMBER = "ERR value is not an integer or out of range";

  private static final int MAX_SHOWN = 128;

  /** The commands that change a copy's role or stop it. */
  private static final Set<String> OF_SENTINELS =
      Set.of("failover", "replicaof", "slaveof", "shutdown");

  /** Starts with Redis's text, which clients match. */
  public static final String OUT_OF_MEMORY =
      Refusals.OUT_OF_MEMORY.reply() + " The command is too large for the proxy's memory.";

  private CommandErrors() {}

  public static String unknownCommand(CommandBatch batch, int command) {
    StringBuilder arguments = new StringBuilder();
    for (int i = 1; i < batch.argumentCount(command) && arguments.length() < MAX_SHOWN; i++) {
      String argument = text(batch, command, i, MAX_SHOWN - arguments.length());
      arguments.append('\'').append(argument).append("' ");
    }
    return "ERR unknown command '"
        + text(batch, command, 0, MAX_SHOWN)
        + (arguments.isEmpty() ? "'" : "', with args beginning with: " + arguments);
  }

  public static String unknownSubcommand(CommandBatch batch, int command) {
    return "ERR unknown subcommand '"
        + text(batch, command, 1, MAX_SHOWN)
        + "'. Try "
        + text(batch, command, 0, MAX_SHOWN).toUpperCase(Locale.ROOT)
        + " HELP.";
  }

  public static String wrongArity(CommandSpec spec) {
    return "ERR wrong number of arguments for '" + spec.name() + "' command";
  }

  /**
   * Returns the error for an unsupported command, with the reason or an alternative.
   *
   * @param topology provides the masters to suggest instead
   */
  public static String impossible(CommandSpec spec, Topology topology) {
    if (spec.has(CommandFlag.ABSENT)) {
      return UnsupportedCommands.errorMessage(spec);
    }
    String refusal =
        "ERR "
            + spec.name().toUpperCase(Locale.ROOT).replace('|', ' ')
            + " is not possible through the proxy";
    if (OF_SENTINELS.contains(spec.name())) {
      return refusal + ": the sentinels choose the masters";
    }
    return topology.isNone()
        ? refusal
        : refusal
            + ": send it directly to the shard masters: "
            + topology.shards().stream()
                .map(shard -> shard.masterCopy().endpoint().toString())
                .collect(Collectors.joining(", "));
  }

  public static String text(CommandBatch batch, int command, int argument, int maxBytes) {
    return new String(
        batch.bytes(),
        batch.offset(command, argument),
        Math.min(maxBytes, batch.length(command, argument)),
        StandardCharsets.UTF_8);
  }
}
