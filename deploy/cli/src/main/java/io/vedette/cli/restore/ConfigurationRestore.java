package io.vedette.cli.restore;

import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cluster.ClusterException;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.InvalidValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** Restores the users and the database-wide settings of a backup, if the operator asks for them. */
final class ConfigurationRestore {
  private static final String INITIAL_USER = "user default " + ArchivedConfiguration.OPEN_RULES;

  /**
   * A command that restores a user or a setting.
   *
   * @param canBlockRestore whether the restore may be unable to log in or write after it
   */
  record Change(String subject, List<String> command, boolean canBlockRestore) {}

  private final List<String> users;
  private final Map<String, String> settings = new TreeMap<>();
  private final RestoreOptions options;

  ConfigurationRestore(RestoreInput input, RestoreOptions options) {
    this.users = input.users();
    this.options = options;
    settings.putAll(input.settings());
    // A restored copy of a database must not write to the original's backup destination.
    settings
        .keySet()
        .removeIf(name -> ArchivedConfiguration.isLocal(name) || name.startsWith("backup-"));
  }

  /** Returns the {@code maxmemory} that will be set; 0 if none. */
  long maxMemoryBytes() {
    String value = settings.get("maxmemory");
    if (value == null || !options.has(RestoreOptions.Flag.SETTINGS)) {
      return 0;
    }
    try {
      return Directive.memory("maxmemory", 0, 0, Long.MAX_VALUE).parse(List.of(value), 0L);
    } catch (InvalidValueException e) {
      throw new ClusterException("invalid maxmemory in the backup: " + e.getMessage(), e);
    }
  }

  /** Returns the changes in order: the settings, then the users. */
  List<Change> changes(String ownUser) {
    List<Change> changes = new ArrayList<>();
    if (options.has(RestoreOptions.Flag.SETTINGS)) {
      settings.forEach((name, value) ->
          changes.add(
              new Change(
                  "the setting " + name,
                  List.of("CONFIG", "SET", name, ByteStrings.encode(value)),
                  name.startsWith("min-") || name.startsWith("confirm-"))));
    }
    if (options.has(RestoreOptions.Flag.USERS)) {
      for (String line : users) {
        List<String> words = List.of(ByteStrings.encode(line).split(" "));
        String name = words.get(1);
        List<String> command = new ArrayList<>(List.of("ACL", "SETUSER", name, "reset"));
        command.addAll(words.subList(2, words.size()));
        changes.add(new Change("the user " + Latin1.quoted(name), command, name.equals(ownUser)));
      }
    }
    return changes;
  }

  /** Describes what the options have restored or left out. */
  List<String> summary() {
    List<String> lines = new ArrayList<>();
    if (options.has(RestoreOptions.Flag.USERS)) {
      lines.add(
          users.isEmpty()
              ? "warning: the backup has no users"
              : "restored " + users.size() + " users");
    } else if (users.stream().anyMatch(user -> !user.matches(INITIAL_USER))) {
      lines.add("the backup also has ACL users, which --users restores");
    }
    String names = String.join(", ", settings.keySet());
    if (options.has(RestoreOptions.Flag.SETTINGS)) {
      lines.add(
          settings.isEmpty()
              ? "warning: the backup has no settings"
              : "restored settings: " + names);
    } else if (!settings.isEmpty()) {
      lines.add("the backup also has settings, which --settings restores: " + names);
    }
    return lines;
  }
}
