package io.vedette.node.copy;

import io.vedette.node.engine.Subsystem;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Implements {@code VEDETTE CONFIG <directive> <value> [<directive> <value>...]}, the CONFIG SET
 * for database-wide settings. Sentinels do not know the directives, so they send this command to a
 * master before they distribute a setting. It needs a user with all permissions, and works at every
 * feature level. The reply is a status with the canonical directive names, separated by spaces.
 * {@link ProxyCommands#UNSET} undoes the change.
 */
public final class DatabaseConfigCommand implements Subsystem {
  private final ConfigSet config;

  private DatabaseConfigCommand(ConfigSet config) {
    this.config = config;
  }

  static DatabaseConfigCommand of(Commands commands, ConfigSet config) {
    DatabaseConfigCommand command = new DatabaseConfigCommand(config);
    commands
        .register("vedette|config", command::run)
        .register("vedette|unset", command::unset)
        .register("vedette|check", command::check);
    return command;
  }

  private static void requireAllPermissions(Execution x) {
    if (!x.session().account().user().isUnlimited()) {
      throw new CommandError(
          "NOPERM changing database-wide settings requires a user with all permissions");
    }
  }

  private void check(Execution x) {
    requireAllPermissions(x);
    try {
      config.check(canonicalName(x.text(2)), x.text(3));
    } catch (InvalidValueException e) {
      throw new CommandError("ERR " + e.getMessage());
    }
    x.reply().ok();
  }

  private void unset(Execution x) {
    requireAllPermissions(x);
    String name = canonicalName(x.text(2));
    try {
      config.revert(name);
    } catch (InvalidValueException e) {
      throw new CommandError("ERR " + e.getMessage());
    }
    String value = config.matching(List.of(name)).getOrDefault(name, "");
    x.reply().bulk((name + " " + value).getBytes(StandardCharsets.ISO_8859_1));
  }

  private void run(Execution x) {
    requireAllPermissions(x);
    List<String> names = new ArrayList<>();
    List<String> pairs = new ArrayList<>();
    for (int i = 2; i < x.argumentCount(); i++) {
      boolean isName = i % 2 == 0;
      pairs.add(isName ? canonicalName(x.text(i)) : x.text(i));
      if (isName) {
        names.add(pairs.getLast());
      }
    }
    if (pairs.size() % 2 != 0) {
      throw new CommandError("ERR syntax error");
    }
    try {
      config.change(pairs, false);
    } catch (InvalidValueException e) {
      throw new CommandError("ERR " + e.getMessage());
    }
    x.reply().simple(String.join(" ", names));
  }

  private static String canonicalName(String name) {
    return DatabaseSettings.nameOf(name)
        .orElseThrow(() ->
            new CommandError(
                "ERR '" + name + "' is not a database-wide setting; set it on each shard copy"));
  }
}
