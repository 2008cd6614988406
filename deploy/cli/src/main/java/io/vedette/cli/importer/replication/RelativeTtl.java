package io.vedette.cli.importer.replication;

import io.vedette.cli.importer.connection.Latin1;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Shortens the TTL in a replicated command by the time since the master executed it. Redis before
 * 7.0 replicates TTLs as durations, so a key would otherwise live longer by the import's lag.
 */
final class RelativeTtl {
  private RelativeTtl() {}

  /**
   * Returns the command to send, or null if it has a relative TTL and its age is unknown.
   *
   * @param name the command's name in lower case
   */
  static byte[][] adjust(String name, byte[][] command, Supplier<OptionalLong> ageMs) {
    // The argument that gives the TTL's unit: the command's name or an option.
    int unitIndex =
        switch (name) {
          case "expire", "pexpire", "setex", "psetex" -> 0;
          case "set" -> indexOf(command, 3, Set.of("ex", "px"));
          case "restore" ->
              Latin1.text(command[2]).equals("0") || indexOf(command, 4, Set.of("absttl")) > 0
                  ? -1
                  : 0;
          default -> -1;
        };
    if (unitIndex < 0) {
      return command;
    }
    OptionalLong age = ageMs.get();
    if (age.isEmpty()) {
      return null;
    }
    int ttlIndex = unitIndex == 0 ? 2 : unitIndex + 1;
    long ttlMs = Long.parseLong(Latin1.text(command[ttlIndex]));
    byte[][] adjusted = command.clone();
    String inMs =
        switch (Latin1.lowerCase(command[unitIndex])) {
          case "expire" -> "PEXPIRE";
          case "setex" -> "PSETEX";
          case "ex" -> "PX";
          default -> null;
        };
    if (inMs != null) {
      adjusted[unitIndex] = Latin1.bytes(inMs);
      ttlMs *= 1000;
    }
    // Only the master decides that a key has expired: a later command may extend the TTL.
    adjusted[ttlIndex] = Latin1.bytes(Long.toString(Math.max(1, ttlMs - age.getAsLong())));
    return adjusted;
  }

  private static int indexOf(byte[][] command, int from, Set<String> options) {
    for (int i = from; i < command.length; i++) {
      if (options.contains(Latin1.lowerCase(command[i]))) {
        return i;
      }
    }
    return -1;
  }
}
