package io.vedette.store.client;

import io.vedette.protocol.resp.Decimal;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.TrackingMode;
import io.vedette.store.command.TrackingMode.Mode;
import io.vedette.store.keyspace.layout.Bytes;
import io.vedette.store.keyspace.layout.HashedBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.LongPredicate;

/** Parses and validates the options of CLIENT TRACKING ON by Redis's rules. */
public final class TrackingOptions {
  private long redirect;
  private boolean broadcast;
  private boolean optIn;
  private boolean optOut;
  private boolean noLoop;
  private final List<HashedBytes> prefixes = new ArrayList<>();

  private TrackingOptions() {}

  /**
   * Parses the arguments after ON or OFF.
   *
   * @param isClient tests whether a client ID exists
   */
  public static TrackingOptions parse(List<byte[]> words, LongPredicate isClient) {
    TrackingOptions options = new TrackingOptions();
    for (int i = 0; i < words.size(); i++) {
      boolean more = i + 1 < words.size();
      String word = new String(words.get(i), StandardCharsets.ISO_8859_1).toUpperCase(Locale.ROOT);
      switch (word) {
        case "BCAST" -> options.broadcast = true;
        case "OPTIN" -> options.optIn = true;
        case "OPTOUT" -> options.optOut = true;
        case "NOLOOP" -> options.noLoop = true;
        case "REDIRECT" -> options.redirect(more ? words.get(++i) : null, isClient);
        case "PREFIX" -> options.prefix(more ? words.get(++i) : null);
        default -> throw CommandError.SYNTAX;
      }
    }
    return options;
  }

  private void redirect(byte[] id, LongPredicate isClient) {
    if (id == null) {
      throw CommandError.SYNTAX;
    }
    if (redirect != 0) {
      throw new CommandError("ERR A client can only redirect to a single other client");
    }
    if (!Decimal.isLong(id, 0, id.length)) {
      throw CommandError.NOT_AN_INTEGER;
    }
    redirect = Decimal.parse(id, 0, id.length);
    if (!isClient.test(redirect)) {
      throw new CommandError("ERR The client ID you want redirect to does not exist");
    }
  }

  private void prefix(byte[] bytes) {
    if (bytes == null) {
      throw CommandError.SYNTAX;
    }
    prefixes.add(new HashedBytes(bytes));
  }

  /**
   * Rejects incompatible options.
   *
   * @param current the client's current mode, or null
   */
  public void check(TrackingMode current) {
    if (!broadcast && !prefixes.isEmpty()) {
      throw new CommandError("ERR PREFIX option requires BCAST mode to be enabled");
    }
    if (current != null && broadcast != (current.mode == Mode.BCAST)) {
      throw new CommandError(
          "ERR You can't switch BCAST mode on/off before disabling tracking for this client, and"
              + " then re-enabling it with a different mode.");
    }
    if (broadcast && (optIn || optOut)) {
      throw new CommandError("ERR OPTIN and OPTOUT are not compatible with BCAST");
    }
    if (optIn && optOut) {
      throw new CommandError("ERR You can't specify both OPTIN mode and OPTOUT mode");
    }
    if (current != null
        && (optIn && current.mode == Mode.OPTOUT || optOut && current.mode == Mode.OPTIN)) {
      throw new CommandError(
          "ERR You can't switch OPTIN/OPTOUT mode before disabling tracking for this client, and"
              + " then re-enabling it with a different mode.");
    }
    if (broadcast) {
      checkPrefixes(current == null ? Set.of() : current.prefixes);
    }
  }

  private void checkPrefixes(Set<HashedBytes> existing) {
    for (int i = 0; i < prefixes.size(); i++) {
      for (HashedBytes other : existing) {
        refuseOverlap(prefixes.get(i), other, "an existing");
      }
      for (int j = i + 1; j < prefixes.size(); j++) {
        refuseOverlap(prefixes.get(i), prefixes.get(j), "another provided");
      }
    }
  }

  private static void refuseOverlap(HashedBytes one, HashedBytes other, String which) {
    int length = Math.min(one.length(), other.length());
    if (Bytes.equal(one.bytes(), one.offset(), other.bytes(), other.offset(), length)) {
      throw new CommandError(
          "ERR Prefix '"
              + text(one)
              + "' overlaps with "
              + which
              + " prefix '"
              + text(other)
              + "'. Prefixes for a single client must not overlap.");
    }
  }

  /** Decodes with one char for each byte. */
  private static String text(HashedBytes bytes) {
    return new String(bytes.bytes(), bytes.offset(), bytes.length(), StandardCharsets.ISO_8859_1);
  }

  /** Applies the options. Call {@link #check} first. */
  public void applyTo(TrackingMode choice) {
    choice.redirect = redirect;
    choice.redirectBroken = false;
    choice.noLoop = noLoop;
    if (broadcast) {
      choice.mode = Mode.BCAST;
      choice.prefixes.addAll(prefixes);
      if (prefixes.isEmpty()) {
        choice.prefixes.add(new HashedBytes(new byte[0]));
      }
    } else {
      choice.mode = optIn ? Mode.OPTIN : optOut ? Mode.OPTOUT : Mode.DEFAULT;
    }
  }
}
