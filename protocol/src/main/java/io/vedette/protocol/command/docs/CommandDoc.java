package io.vedette.protocol.command.docs;

import java.util.List;

/**
 * The documentation of one command or subcommand.
 *
 * @param name the lowercase name; {@code container|subcommand} for a subcommand
 * @param since the Redis version that introduced the command
 * @param complexity the time complexity; null if it is not documented
 * @param flags {@code deprecated}, {@code syscmd}
 * @param deprecatedSince null if the command is not deprecated
 * @param replacedBy what to use instead; null if the command is not deprecated
 */
public record CommandDoc(
    String name,
    String group,
    String since,
    String summary,
    String complexity,
    List<String> flags,
    String deprecatedSince,
    String replacedBy,
    List<Change> history,
    List<DocArgument> arguments) {

  /** An entry in the command's version history. */
  public record Change(String version, String text) {}
}
