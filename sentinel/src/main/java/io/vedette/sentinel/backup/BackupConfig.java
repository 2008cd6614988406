package io.vedette.sentinel.backup;

import io.vedette.backup.BackupInventory;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.schedule.BackupSettings;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.control.BackupQueries;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.config.InvalidValueException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Supplier;

/**
 * Reads and changes the {@code backup-*} settings. A database-wide value overrides this sentinel's
 * configuration file. Thread-safe.
 */
public final class BackupConfig {
  public static final String OK = "OK";

  private static final Directives DIRECTIVES = Directives.of(BackupSettings.DIRECTIVES);

  private final Map<String, String> configured;
  private final Supplier<Map<String, String>> databaseSettings;
  private final BiConsumer<String, String> publisher;

  /**
   * Creates the settings.
   *
   * @param configured the values from the configuration file, by directive
   * @param publisher changes a database-wide setting
   */
  public BackupConfig(
      Map<String, String> configured,
      Supplier<Map<String, String>> databaseSettings,
      BiConsumer<String, String> publisher) {
    this.configured = Map.copyOf(configured);
    this.databaseSettings = databaseSettings;
    this.publisher = publisher;
  }

  /** Returns the settings that match the patterns. */
  public Map<String, String> get(List<String> patterns) {
    ConfigSet names = new ConfigSet(DIRECTIVES);
    Map<String, String> found = names.matching(patterns);
    found.replaceAll(this::value);
    // The stored value may lack its unit for the sake of the warning, but replies always have one.
    found.computeIfPresent(
        BackupSettings.RETENTION.name(),
        (_, text) ->
            text.matches("[0-9]{1,4}")
                ? BackupSettings.format(Duration.ofSeconds(Long.parseLong(text)))
                : text);
    return found;
  }

  /** Returns the settings that match a pattern, as they would be without database-wide values. */
  public Map<String, String> configured(String pattern) {
    Map<String, String> found = new ConfigSet(DIRECTIVES).matching(List.of(pattern));
    found.replaceAll(configured::getOrDefault);
    return found;
  }

  private String value(String name, String defaultValue) {
    return databaseSettings.get().getOrDefault(name, configured.getOrDefault(name, defaultValue));
  }

  /** Changes all of these names and values or none. Returns {@link #OK} or an error reply. */
  public String set(List<String> pairs) {
    ConfigSet checked = new ConfigSet(DIRECTIVES);
    try {
      for (int i = 0; i < pairs.size(); i += 2) {
        if (!BackupQueries.isSetting(pairs.get(i))) {
          return "ERR CONFIG SET cannot combine backup-* settings with other parameters: set them"
              + " in separate commands";
        }
      }
      checked.change(pairs, false);
    } catch (InvalidValueException e) {
      return "ERR " + e.getMessage().replaceAll("\\p{Cntrl}", " ");
    }
    for (Directive<?> directive : BackupSettings.DIRECTIVES) {
      if (checked.isExplicitlySet(directive)) {
        checked.matching(List.of(directive.name())).forEach(publisher);
      }
    }
    return OK;
  }

  /** Returns warnings about probable mistakes, as phrases that follow the sentinel's name. */
  public List<String> warnings() {
    // The directive's type adds a unit to every retention of an hour or more.
    String retention = value(BackupSettings.RETENTION.name(), "");
    return retention.matches("[0-9]+")
        ? List.of(
            String.format(
                Locale.ROOT,
                "keeps backups for only %1$s SECONDS, because backup-retention %1$s has no unit;"
                    + " set %1$sd for days, or %1$ss to confirm seconds",
                retention))
        : List.of();
  }

  /** Returns the destination without validating it; empty if backups are off. */
  String destination() {
    return value(BackupSettings.DESTINATION.name(), "");
  }

  /**
   * Returns the current settings.
   *
   * @throws InvalidValueException if a later release has set a value that this one does not know
   */
  BackupSettings current() throws InvalidValueException {
    return BackupSettings.of(parse());
  }

  /** Like {@link #current}, for {@code backup-standby-delay}. */
  Duration standbyDelay() throws InvalidValueException {
    return parse().get(BackupSettings.STANDBY_DELAY);
  }

  private ConfigSet parse() throws InvalidValueException {
    List<String> pairs = new ArrayList<>();
    get(List.of("*")).forEach((name, value) -> pairs.addAll(List.of(name, value)));
    ConfigSet values = new ConfigSet(DIRECTIVES);
    values.change(pairs, false);
    return values;
  }

  /** Makes a destination that several sites use a database-wide setting, unless there is one. */
  void markShared(String destination) {
    if (!databaseSettings.get().containsKey(BackupSettings.DESTINATION.name())) {
      publisher.accept(BackupSettings.DESTINATION.name(), destination);
    }
    if (!isShared(destination)) {
      publisher.accept(ArchivedConfiguration.SHARED_DESTINATION, destination);
    }
  }

  boolean isStandbyRecorded() {
    return value(ArchivedConfiguration.STANDBY_STATE, "")
        .equals(ArchivedConfiguration.STANDBY_RECORDED);
  }

  void recordStandby(String destination, boolean hasStandby) {
    String name = ArchivedConfiguration.STANDBY_STATE;
    String wanted =
        hasStandby
            ? ArchivedConfiguration.STANDBY_RECORDED
            : ArchivedConfiguration.NO_STANDBY_AT + destination;
    if (!value(name, "").equals(wanted)) {
      publisher.accept(name, wanted);
    }
  }

  private boolean isShared(String destination) {
    return destination.equals(databaseSettings.get().get(ArchivedConfiguration.SHARED_DESTINATION));
  }

  /**
   * Returns the storage of a destination. A shared one is never created again, because the other
   * sites would not see the new one.
   */
  BackupStorage storageAt(String destination) {
    return BackupStorage.at(destination)
        .requiring(() -> Optional.of(BackupInventory.OWNER).filter(_ -> isShared(destination)));
  }
}
