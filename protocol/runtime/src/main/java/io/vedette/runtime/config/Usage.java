package io.vedette.runtime.config;

import io.vedette.runtime.RedisVersion;
import io.vedette.runtime.Release;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * The version and help text that a process prints on request instead of starting.
 *
 * @param role {@code server}, {@code node}, {@code proxy} or {@code sentinel}
 * @param help the usage text
 */
public record Usage(String role, String help) {
  private static final Set<String> VERSION = Set.of("--version", "-v");
  private static final Set<String> HELP = Set.of("--help", "-h");

  /** Returns the version or help text; empty if the arguments request neither. */
  public Optional<String> answer(List<String> arguments) {
    if (arguments.size() != 1) {
      return Optional.empty();
    }
    if (VERSION.contains(arguments.getFirst())) {
      return Optional.of("Vedette " + role + " " + version());
    }
    return HELP.contains(arguments.getFirst()) ? Optional.of(help) : Optional.empty();
  }

  /**
   * Returns the version fields. The Redis version is first, because tools parse the first number.
   */
  public static String version() {

    return "v="
        + RedisVersion.CURRENT.text()
        + " sha=00000000:0 malloc=jvm bits=64 build="
        + Release.VERSION;
  }
}
