package io.vedette.auth.acl;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;

/** Identifies the arguments of a command that are Pub/Sub channels and need an ACL check. */
enum ChannelAccess {
  NONE,

  /** The first argument. */
  FIRST,

  /** All arguments. */
  ALL,

  /** All arguments, and each is a pattern. */
  PATTERNS;

  private static final class Known {
    static final ChannelAccess[] BY_ID = new ChannelAccess[CommandTable.standard().size()];

    static {
      for (int id = 0; id < BY_ID.length; id++) {
        BY_ID[id] = named(CommandTable.standard().byId(id).name());
      }
    }
  }

  static ChannelAccess of(CommandSpec spec) {
    return Known.BY_ID[spec.id()];
  }

  private static ChannelAccess named(String command) {
    return switch (command) {
      case "publish", "spublish" -> FIRST;
      case "subscribe", "ssubscribe" -> ALL;
      case "psubscribe" -> PATTERNS;
      default -> NONE;
    };
  }
}
