package io.vedette.store.command;

import java.util.Map;

/**
 * One {@code rename-command} directive.
 *
 * @param from the current name, in lower case
 * @param to the new name, in lower case; empty to disable the command
 */
public record CommandRename(String from, String to) {
  /**
   * Applies the rename.
   *
   * @throws IllegalArgumentException with Redis's message if the command is unknown or the new name
   *     is taken
   */
  public <T> void apply(Map<String, T> names) {
    if (!names.containsKey(from)) {
      throw new IllegalArgumentException("No such command in rename-command");
    }
    T command = names.remove(from);
    if (!to.isEmpty() && names.putIfAbsent(to, command) != null) {
      throw new IllegalArgumentException("Target command name already exists");
    }
  }
}
