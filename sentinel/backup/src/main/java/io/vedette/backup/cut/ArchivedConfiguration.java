package io.vedette.backup.cut;

import io.vedette.backup.storage.BackupStorage;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.SettingOverrides;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The ACL users and database-wide settings of a cluster, which are not in its streams. All texts
 * have one char per byte.
 *
 * @param users the rules of each user, by name
 * @param removedSettings the fallback value of each setting that CONFIG UNSET has removed
 */
public record ArchivedConfiguration(
    Map<String, String> users, Map<String, String> settings, Map<String, String> removedSettings) {
  /** The rules of the user {@code default} in a new database, apart from payload sanitization. */
  public static final String OPEN_RULES = "on nopass (\\S+-payload )?~\\* &\\* \\+@all";

  /** An internal setting with the destination that a cluster has shared with another site. */
  public static final String SHARED_DESTINATION = "backup-shared-destination";

  /**
   * An internal setting that is {@link #STANDBY_RECORDED}, or else {@link #NO_STANDBY_AT} followed
   * by the last listed destination.
   */
  public static final String STANDBY_STATE = "backup-standby-state";

  public static final String STANDBY_RECORDED = "recorded";
  public static final String NO_STANDBY_AT = "none at ";

  /** Settings that describe one cluster or its temporary state, rather than the database. */
  private static final Set<String> LOCAL =
      Set.of(
          DatabaseSize.REPLICAS,
          DatabaseSize.SHARDS,
          LeavingNodes.SETTING,
          "keep-expired-until",
          "backup-destination",
          SHARED_DESTINATION,
          STANDBY_STATE,
          "backup-standby-delay");

  private static final String USER = "user.";
  private static final String SETTING = "setting.";
  private static final String REMOVED = "removed.";

  /** Leaves out the settings that are {@linkplain #isLocal local}. */
  public ArchivedConfiguration {
    users = Map.copyOf(users);
    settings = new TreeMap<>(settings);
    settings.keySet().removeIf(ArchivedConfiguration::isLocal);
    settings = Map.copyOf(settings);
    removedSettings = new TreeMap<>(removedSettings);
    removedSettings.keySet().removeIf(ArchivedConfiguration::isLocal);
    removedSettings.keySet().removeAll(settings.keySet());
    removedSettings = Map.copyOf(removedSettings);
  }

  /** Whether a setting must not be copied to another cluster. */
  public static boolean isLocal(String setting) {
    return LOCAL.contains(setting) || setting.startsWith(SettingOverrides.PROXY_PREFIX);
  }

  /** Returns a Java properties file in gzip, whose checksum reveals damage. */
  public byte[] encode() throws IOException {
    Properties all = new Properties();
    users.forEach((name, rules) -> all.setProperty(USER + name, rules));
    settings.forEach((name, value) -> all.setProperty(SETTING + name, value));
    removedSettings.forEach((name, value) -> all.setProperty(REMOVED + name, value));
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (OutputStream out = new GZIPOutputStream(bytes)) {
      all.store(out, null);
    }
    return bytes.toByteArray();
  }

  /** Reads a file that {@link #encode} has produced. */
  public static ArchivedConfiguration read(BackupStorage storage, String name) throws IOException {
    byte[] bytes = storage.read(name);
    Properties all = new Properties();
    try (InputStream in = new GZIPInputStream(new ByteArrayInputStream(bytes))) {
      all.load(in);
    } catch (IOException | IllegalArgumentException e) {
      throw new IOException(name + " is damaged; delete it to use older users and settings", e);
    }
    return new ArchivedConfiguration(
        withPrefix(USER, all), withPrefix(SETTING, all), withPrefix(REMOVED, all));
  }

  private static Map<String, String> withPrefix(String prefix, Properties all) {
    return all.stringPropertyNames().stream()
        .filter(key -> key.startsWith(prefix))
        .collect(Collectors.toMap(key -> key.substring(prefix.length()), all::getProperty));
  }
}
