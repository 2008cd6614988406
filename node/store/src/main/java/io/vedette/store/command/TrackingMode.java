package io.vedette.store.command;

import io.vedette.store.keyspace.layout.HashedBytes;
import java.util.Set;
import java.util.TreeSet;

/** The options that a client has set with CLIENT TRACKING. */
public class TrackingMode {
  /** Selects the keys for which a client gets invalidation messages. */
  public enum Mode {
    /** All keys that the client has read. */
    DEFAULT,
    /** Only keys read immediately after CLIENT CACHING YES. */
    OPTIN,
    /** All keys read, except immediately after CLIENT CACHING NO. */
    OPTOUT,
    /** All keys that match one of the client's prefixes, whether read or not. */
    BCAST
  }

  public Mode mode = Mode.DEFAULT;

  /** Whether to suppress invalidations for the client's own writes. */
  public boolean noLoop;

  /** The ID of the client that receives the invalidations instead; 0 for none. */
  public long redirect;

  /** Whether the redirect target has disconnected. */
  public boolean redirectBroken;

  /** Whether CLIENT CACHING applies to the following commands. */
  public boolean caching;

  /** The key prefixes for {@link Mode#BCAST}. An empty prefix matches every key. */
  public final Set<HashedBytes> prefixes = new TreeSet<>();

  /** Whether the keys that the next command reads are tracked. */
  public boolean wantsReads() {
    return switch (mode) {
      case DEFAULT -> true;
      case OPTIN -> caching;
      case OPTOUT -> !caching;
      case BCAST -> false;
    };
  }

  /** Returns the tracking flags for CLIENT LIST. */
  public String letters() {
    return "t" + (redirectBroken ? "R" : "") + (mode == Mode.BCAST ? "B" : "");
  }
}
