package io.vedette.runtime.config;

import java.util.List;
import java.util.stream.Collectors;

/** Thrown for an invalid configuration. The message gives the location, the line and the reason. */
public final class ConfigException extends Exception {
  private static final long serialVersionUID = 1L;

  private final String reason;

  /** A line that is refused. */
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

  /** One for all of these. */
  public static ConfigException of(List<ConfigException> all) {
    return all.size() == 1
        ? all.getFirst()
        : new ConfigException(
            all.stream().map(ConfigException::getMessage).collect(Collectors.joining("\n\n")));
  }

  /** A source that cannot be read at all, or values that do not fit together. */
  public ConfigException(String reason) {
    super(reason);
    this.reason = reason;
  }

  /** Why, without where. */
  public String reason() {
    return reason;
  }
}
