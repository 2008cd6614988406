package io.vedette.store.command;

import io.vedette.store.keyspace.HashedBytes;
import java.util.Set;
import java.util.TreeSet;

/** The options that a client has set with CLIENT TRACKING. */
public class TrackingMode {
  /** Which keys a client wants to hear of. */
  public enum Mode {
    /** Those that it read. */
    DEFAULT,
    /** Those that it read right behind CLIENT CACHING YES. */
    OPTIN,
    /** Those that it read, but for what follows CLIENT CACHING NO. */
    OPTOUT,
    /** All that begin with one of its prefixes, read or not. */
    BCAST
  }

  public Mode mode = Mode.DEFAULT;

  /** Whether it does not want to hear of its own changes. */
  public boolean noLoop;

  /** Id of the client that is told instead; 0 for none. */
  public long redirect;

  /** Whether that client was found gone. */
  public boolean redirectBroken;

  /** Whether CLIENT CACHING was said for the commands that follow. */
  public boolean caching;

  /** The beginnings of keys in {@link Mode#BCAST}; an empty one is that of every key. */
  public final Set<HashedBytes> prefixes = new TreeSet<>();

  /** Whether the client wants to hear of what the next command reads. */
  public boolean wantsReads() {
    return switch (mode) {
      case DEFAULT -> true;
      case OPTIN -> caching;
      case OPTOUT -> !caching;
      case BCAST -> false;
    };
  }

  /** Its letters among the flags of CLIENT LIST. */
  public String letters() {
    return "t" + (redirectBroken ? "R" : "") + (mode == Mode.BCAST ? "B" : "");
  }
}
