package io.vedette.node.subsystem.tracking;

import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Tracker;
import io.vedette.store.command.TrackingMode.Mode;
import io.vedette.store.keyspace.layout.HashedBytes;

/**
 * Implements the commands with which a proxy enables tracking for its clients: they name the client
 * of the next command or subscribe a client to prefixes. See {@link ProxyCommands#AS} and {@link
 * ProxyCommands#TRACK}.
 */
public final class ProxiedTracking {
  private final CacheInvalidation tracking;

  private ProxiedTracking(CacheInvalidation tracking) {
    this.tracking = tracking;
  }

  /** Adds the commands to a copy that sentinels control. */
  public static void register(Commands commands, CacheInvalidation tracking) {
    ProxiedTracking own = new ProxiedTracking(tracking);
    commands
        .register("vedette|as", own::setNextCommandClient)
        .register("vedette|track", own::track)
        .register("vedette|untrack", own::untrack);
  }

  private void setNextCommandClient(Execution x) {
    x.requireProxy();
    long flags = x.integer(4);
    x.reply().ok();
    if ((flags & ProxyCommands.AS_NO_TOUCH) != 0) {
      x.session().touchesKeys(false);
      x.keyspace().recordsAccess(false);
    }
    if ((flags & ProxyCommands.AS_UNTRACKED) != 0) {
      return;
    }
    Tracker tracker = tracking.of(x.session(), x.integer(2));
    if (tracker.mode != Mode.BCAST) {
      tracker.mode = Mode.OPTIN;
      tracker.caching = x.integer(3) != 0;
      tracker.noLoop = (flags & ProxyCommands.AS_NO_LOOP) != 0;
      tracking.startTracking(tracker);
    }
    x.session().tracker(tracker);
  }

  private void track(Execution x) {
    x.requireProxy();
    long client = x.integer(2);
    tracking.stopTracking(x.session(), client);
    Tracker tracker = tracking.of(x.session(), client);
    tracker.mode = Mode.BCAST;
    tracker.noLoop = x.integer(3) != 0;
    for (int i = 5; i < x.argumentCount(); i++) {
      tracker.prefixes.add(new HashedBytes(x.copy(i)));
    }
    tracking.startTracking(tracker);
    x.reply().ok();
    if (x.integer(4) != 0) {
      tracking.sendFlushInvalidation(tracker);
    }
  }

  private void untrack(Execution x) {
    tracking.stopTracking(x.session(), x.integer(2));
    x.reply().ok();
  }
}
