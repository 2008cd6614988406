package io.vedette.http.metrics;

import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandSpec;
import java.util.Arrays;
import java.util.Locale;

/**
 * Groups commands for metrics by what they operate on. A command belongs to the first matching
 * family.
 */
enum CommandFamily {
  TRANSACTION(CommandCategory.TRANSACTION),
  SCRIPTING(CommandCategory.SCRIPTING),
  PUBSUB(CommandCategory.PUBSUB),
  STREAM(CommandCategory.STREAM),
  GEO(CommandCategory.GEO),
  HYPERLOGLOG(CommandCategory.HYPERLOGLOG),
  BITMAP(CommandCategory.BITMAP),
  SORTEDSET(CommandCategory.SORTEDSET),
  SET(CommandCategory.SET),
  LIST(CommandCategory.LIST),
  HASH(CommandCategory.HASH),
  STRING(CommandCategory.STRING),
  KEYSPACE(CommandCategory.KEYSPACE),
  CONNECTION(CommandCategory.CONNECTION),
  SERVER(CommandCategory.SLOW);

  private final CommandCategory category;

  CommandFamily(CommandCategory category) {
    this.category = category;
  }

  static CommandFamily of(CommandSpec spec) {
    return Arrays.stream(values())
        .filter(family -> spec.has(family.category))
        .findFirst()
        .orElse(SERVER);
  }

  String text() {
    return name().toLowerCase(Locale.ROOT);
  }
}
