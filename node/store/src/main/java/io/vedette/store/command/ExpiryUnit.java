package io.vedette.store.command;

import java.util.function.BiConsumer;

/** The four ways to specify an expiry, named after the options of SET. */
public enum ExpiryUnit {
  EX(1000, true, "expire", "ttl"),
  PX(1, true, "pexpire", "pttl"),
  EXAT(1000, false, "expireat", "expiretime"),
  PXAT(1, false, "pexpireat", "pexpiretime");

  private static final ExpiryUnit[] ALL = values();

  private final int ms;
  private final boolean relative;
  private final String setter;
  private final String getter;

  ExpiryUnit(int ms, boolean relative, String setter, String getter) {
    this.ms = ms;
    this.relative = relative;
    this.setter = setter;
    this.getter = getter;
  }

  /** Registers the EXPIRE and TTL commands for all units, with a prefix before their names. */
  public static void register(
      Commands commands,
      String prefix,
      BiConsumer<Execution, ExpiryUnit> set,
      BiConsumer<Execution, ExpiryUnit> get) {
    for (ExpiryUnit unit : ALL) {
      commands.register(prefix + unit.setter, x -> set.accept(x, unit));
      commands.register(prefix + unit.getter, x -> get.accept(x, unit));
    }
  }

  /** The unit that an option names, or null if there is no such option. */
  public static ExpiryUnit named(Execution x, int argument) {
    for (ExpiryUnit unit : ALL) {
      if (x.is(argument, unit.name())) {
        return unit;
      }
    }
    return null;
  }

  /** Returns the error for an invalid expire time in the running command. */
  public static CommandError invalid(Execution x) {
    return new CommandError("ERR invalid expire time in '" + x.spec().name() + "' command");
  }

  public boolean isAbsolute() {
    return !relative;
  }

  /**
   * Converts a number in this unit to Unix milliseconds.
   *
   * @throws CommandError on overflow
   */
  public long atMs(Execution x, long number) {
    try {
      return Math.addExact(Math.multiplyExact(number, ms), baseMs(x));
    } catch (ArithmeticException _) {
      throw invalid(x);
    }
  }

  /** Converts Unix milliseconds to this unit, rounded to nearest; never negative. */
  public long nearest(Execution x, long atMs) {
    long leftMs = Math.max(0, atMs - baseMs(x));
    return leftMs / ms + leftMs % ms * 2 / ms;
  }

  /** Converts Unix milliseconds to this unit, rounded up so that a remaining TTL is never 0. */
  public long roundedUp(Execution x, long atMs) {
    return Math.ceilDiv(atMs - baseMs(x), ms);
  }

  private long baseMs(Execution x) {
    return relative ? x.nowMs() : 0;
  }
}
