package io.vedette.tests.differential;

/** Generates random commands for one data type. */
public interface CommandMix {
  /** Returns the name used in reports and to select the mix. */
  String name();

  /** Returns the next command. It must depend only on {@code draw}, so a seed is reproducible. */
  byte[][] next(Draw draw);

  /** How the two servers' replies to such a command must agree. */
  ReplyRule rule(byte[][] command);

  /** Whether the commands leave the connection able to run MULTI, EVAL and CONFIG. */
  default boolean supportsAllStyles() {
    return true;
  }
}
