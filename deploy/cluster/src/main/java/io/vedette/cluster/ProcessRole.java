package io.vedette.cluster;

import java.util.Locale;

/** The role of a process. Its lower-case name is the launcher command that starts it. */
public enum ProcessRole {
  NODE,
  SENTINEL,
  PROXY;

  /** Returns the launcher subcommand. */
  public String command() {
    return name().toLowerCase(Locale.ROOT);
  }

  public static ProcessRole of(String command) {
    return valueOf(command.toUpperCase(Locale.ROOT));
  }
}
