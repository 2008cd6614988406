package io.vedette.store.command;

import java.util.function.BiConsumer;

/** The four ways to say when a key or a field expires, named as the options of SET are. */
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

  /** Adds EXPIRE, TTL and their like in all units, with a prefix before their names. */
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

  /** The unit that an option names, or null if it is no such option. */
  public static ExpiryUnit named(Execution x, int argument) {
    for (ExpiryUnit unit : ALL) {
      if (x.is(argument, unit.name())) {
        return unit;
      }
    }
    return null;
  }

  /** The error of a time that the running command does not take. */
  public static CommandError invalid(Execution x) {
    return new CommandError("ERR invalid expire time in '" + x.spec().name() + "' command");
  }

  public boolean isAbsolute() {
    return !relative;
  }

  /**
   * Unix milliseconds of a number of these units.
   *
   * @throws CommandError if it is beyond the range of time
   */
  public long atMs(Execution x, long number) {
    try {
      return Math.addExact(Math.multiplyExact(number, ms), baseMs(x));
    } catch (ArithmeticException _) {
      throw invalid(x);
    }
  }

  /** Unix milliseconds as the nearest number of these units; 0 if they are past. */
  public long nearest(Execution x, long atMs) {
    long leftMs = Math.max(0, atMs - baseMs(x));
    return leftMs / ms + leftMs % ms * 2 / ms;
  }

  /** Unix milliseconds in these units, rounded up so that time that is left is never 0. */
  public long roundedUp(Execution x, long atMs) {
    return Math.ceilDiv(atMs - baseMs(x), ms);
  }

  private long baseMs(Execution x) {
    return relative ? x.nowMs() : 0;
  }
}
