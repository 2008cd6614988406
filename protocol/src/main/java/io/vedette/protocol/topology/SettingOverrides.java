package io.vedette.protocol.topology;

import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The rules of CONFIG OVERRIDES and CONFIG UNSET that proxies and sentinels share. */
public final class SettingOverrides {
  /**
   * Precedes a proxy's directive in the database-wide settings, because nodes have directives of
   * the same names. Nodes of all releases skip the names that start with {@code backup-}.
   */
  public static final String PROXY_PREFIX = "backup-exempt.proxy.";

  /** A rule such as {@code +@all -config|set} must also deny the subcommands that Redis lacks. */
  public static final Map<String, String> ALSO_REQUIRED =
      Map.of("config|unset", "config|set", "config|overrides", "config|get");

  /**
   * Listed, without its value, while the stored user {@code default} overrides the files' value.
   */
  public static final String PASSWORD = "requirepass";

  public static final String PASSWORD_ADVICE =
      "the user default was changed at run time, and keeps its passwords; to apply the files' password, send"
          + " ACL SETUSER default resetpass >PASSWORD to a proxy, or else update the files before the next restart";

  private SettingOverrides() {}

  /** Returns the stored values of the proxies' directives, and of the others that match. */
  public static Map<String, String> list(Map<String, String> stored, Predicate<String> isListed) {
    Map<String, String> found = new TreeMap<>(stored);
    found.keySet().removeIf(isListed.negate());
    stored.forEach((name, value) -> {
      if (name.startsWith(PROXY_PREFIX)) {
        found.put(name.substring(PROXY_PREFIX.length()), value);
      }
    });
    return found;
  }
}
