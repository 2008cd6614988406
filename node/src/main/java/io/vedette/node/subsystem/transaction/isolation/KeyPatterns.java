package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.slot.Slots;

/** Finds the slot to which a glob pattern is confined. */
public final class KeyPatterns {
  public static final int ANY_SLOT = -1;

  private static final String GLOB_CHARACTERS = "*?[\\";

  private KeyPatterns() {}

  /** Returns the slot of a hash tag before the first wildcard, or {@link #ANY_SLOT}. */
  public static int onlySlot(String pattern) {
    int literal = 0;
    while (literal < pattern.length() && GLOB_CHARACTERS.indexOf(pattern.charAt(literal)) < 0) {
      literal++;
    }
    int open = pattern.indexOf('{');
    int close = open < 0 ? -1 : pattern.indexOf('}', open);
    boolean isTagged = close > open + 1 && close < literal;
    return isTagged ? Slots.slotOf(RespArrayBuilder.bytes(pattern), 0, literal) : ANY_SLOT;
  }
}
