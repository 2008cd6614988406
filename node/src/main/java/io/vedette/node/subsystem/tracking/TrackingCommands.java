package io.vedette.node.subsystem.tracking;

import io.vedette.store.client.TrackingOptions;
import io.vedette.store.client.TrackingReplies;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Tracker;
import java.util.ArrayList;
import java.util.List;

/** Implements CLIENT TRACKING, CACHING, GETREDIR and TRACKINGINFO. */
public final class TrackingCommands {
  private final CacheInvalidation tracking;

  private TrackingCommands(CacheInvalidation tracking) {
    this.tracking = tracking;
  }

  public static void register(Commands commands, CacheInvalidation tracking) {
    TrackingCommands own = new TrackingCommands(tracking);
    commands
        .register("client|tracking", own::track)
        .register("client|caching", TrackingCommands::cache)
        .register(
            "client|getredir",
            x -> x.reply().integer(TrackingReplies.redirect(x.session().tracker())))
        .register(
            "client|trackinginfo", x -> TrackingReplies.inform(x.reply(), x.session().tracker()));
  }

  private void track(Execution x) {
    List<byte[]> words = new ArrayList<>();
    for (int i = 3; i < x.argumentCount(); i++) {
      words.add(x.copy(i));
    }
    TrackingOptions options = TrackingOptions.parse(words, id -> x.server().session(id) != null);
    if (x.is(2, "ON")) {
      options.check(x.session().tracker());
      Tracker tracker = tracking.of(x.session());
      options.applyTo(tracker);
      tracking.startTracking(tracker);
    } else if (x.is(2, "OFF")) {
      tracking.stopTracking(x.session());
    } else {
      throw CommandError.SYNTAX;
    }
    x.reply().ok();
  }

  private static void cache(Execution x) {
    TrackingReplies.cache(x.session().tracker(), x.text(2));
    x.reply().ok();
  }
}
