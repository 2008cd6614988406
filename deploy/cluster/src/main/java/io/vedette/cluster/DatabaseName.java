package io.vedette.cluster;

import io.vedette.control.wire.ControlDirectives;
import java.util.regex.Pattern;

/** The name of a cluster's database, which Sentinel clients use as the master's name. */
public record DatabaseName(String text) {
  private static final Pattern VALID = Pattern.compile("(?!shard-\\d+$)\\p{Alnum}[\\w.:-]*");

  public static final DatabaseName DEFAULT =
      new DatabaseName(ControlDirectives.DATABASE.defaultValue());

  public static final String HELP =
      "Name of a new database, which Sentinel clients use as the master's name (default: vedette).";

  public DatabaseName {
    if (!VALID.matcher(text).matches()) {
      throw new ClusterException(
          "--database takes letters, digits and _ . : -, starts with a letter or digit, and must not be"
              + " a shard's name such as shard-0; got '"
              + text
              + "'");
    }
  }

  @Override
  public String toString() {
    return text;
  }
}
