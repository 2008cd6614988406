package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.KeyPlacement;

/** Finds the slot to which a glob pattern is confined. */
public final class KeyPatterns {

  private static final String GLOB_CHARACTERS = "*?[\\";

  private KeyPatterns() {}

  /** Returns the slot of a hash tag before the first wildcard, or {@link KeyPlacement#ANY_SLOT}. */
  public static int onlySlot(KeyPlacement placement, String pattern) {
    int literal = 0;
    while (literal < pattern.length() && GLOB_CHARACTERS.indexOf(pattern.charAt(literal)) < 0) {
      literal++;
    }
    return placement.slotOfPrefix(RespArrayBuilder.bytes(pattern), 0, literal);
  }
}
