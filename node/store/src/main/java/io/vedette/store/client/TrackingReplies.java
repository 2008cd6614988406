package io.vedette.store.client;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.TrackingMode;
import io.vedette.store.command.TrackingMode.Mode;
import java.util.ArrayList;
import java.util.List;

/**
 * Builds the replies that describe a client's tracking settings, for both shard copies and proxies.
 * Null stands for a client without tracking.
 */
public final class TrackingReplies {
  /** The channel on which a RESP2 REDIRECT target receives invalidations. */
  public static final String INVALIDATION_CHANNEL = "__redis__:invalidate";

  private TrackingReplies() {}

  /**
   * Handles CLIENT CACHING.
   *
   * @param word YES or NO, ignoring case
   * @throws CommandError if it is invalid in the current tracking mode
   */
  public static void cache(TrackingMode choice, String word) {
    if (choice == null) {
      throw new CommandError(
          "ERR CLIENT CACHING can be called only when the client is in tracking mode with OPTIN or"
              + " OPTOUT mode enabled");
    }
    boolean yes = word.equalsIgnoreCase("yes");
    if (!yes && !word.equalsIgnoreCase("no")) {
      throw CommandError.SYNTAX;
    }
    if (choice.mode != (yes ? Mode.OPTIN : Mode.OPTOUT)) {
      throw new CommandError(
          yes
              ? "ERR CLIENT CACHING YES is only valid when tracking is enabled in OPTIN mode."
              : "ERR CLIENT CACHING NO is only valid when tracking is enabled in OPTOUT mode.");
    }
    choice.caching = true;
  }

  /** CLIENT GETREDIR: -1 without tracking, 0 without redirection. */
  public static long redirect(TrackingMode choice) {
    return choice == null ? -1 : choice.redirect;
  }

  /** CLIENT TRACKINGINFO. */
  public static void inform(ReplyBuffer reply, TrackingMode choice) {
    List<String> flags = flags(choice);
    reply.map(3);
    reply.bulk("flags");
    reply.set(flags.size());
    flags.forEach(reply::bulk);
    reply.bulk("redirect");
    reply.integer(redirect(choice));
    reply.bulk("prefixes");
    reply.array(choice == null ? 0 : choice.prefixes.size());
    if (choice != null) {
      choice.prefixes.forEach(
          prefix -> reply.bulk(prefix.bytes(), prefix.offset(), prefix.length()));
    }
  }

  private static List<String> flags(TrackingMode choice) {
    if (choice == null) {
      return List.of("off");
    }
    List<String> flags = new ArrayList<>();
    flags.add("on");
    switch (choice.mode) {
      case DEFAULT -> {}
      case BCAST -> flags.add("bcast");
      case OPTIN -> {
        flags.add("optin");
        if (choice.caching) {
          flags.add("caching-yes");
        }
      }
      case OPTOUT -> {
        flags.add("optout");
        if (choice.caching) {
          flags.add("caching-no");
        }
      }
    }
    if (choice.noLoop) {
      flags.add("noloop");
    }
    if (choice.redirectBroken) {
      flags.add("broken_redirect");
    }
    return flags;
  }
}
