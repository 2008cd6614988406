package io.vedette.runtime.config;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown for an invalid configuration. The message gives the location, the line and the reason. */
public final class ConfigException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String reason;

  /** Creates an exception for an invalid line. */
  public ConfigException(String source, int lineNumber, String line, String reason) {
    super(
        "Reading the configuration file ("
            + source
            + "), at line "
            + lineNumber
            + "\n>>> '"
            + line
            + "'\n"
            + reason);
    this.reason = reason;
  }

  /** Combines several exceptions into one. */
  public static ConfigException of(List<ConfigException> all) {
    return all.size() == 1
        ? all.getFirst()
        : new ConfigException(
            all.stream().map(ConfigException::getMessage).collect(Collectors.joining("\n\n")));
  }

  /** Creates an exception for an unreadable source or for conflicting values. */
  public ConfigException(String reason) {
    super(reason);
    this.reason = reason;
  }

  /** Returns the reason without the source location. */
  public String reason() {
    return reason;
  }
}
