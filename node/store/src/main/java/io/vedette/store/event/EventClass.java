package io.vedette.store.event;

/** Classes of events, each with its letter in {@code notify-keyspace-events}. */
public enum EventClass {
  /** Type-independent commands such as DEL, EXPIRE and RENAME. */
  GENERIC('g'),
  STRING('$'),
  LIST('l'),
  SET('s'),
  HASH('h'),
  ZSET('z'),

  /** A key expired. */
  EXPIRED('x'),

  /** A key was evicted. */
  EVICTED('e'),
  STREAM('t'),

  /** Events of module types. Vedette emits none, but the {@code A} flag includes this class. */
  MODULE('d'),

  /** Events of arrays, a type that Vedette lacks. */
  ARRAY('a'),

  /** A key was created. This class and the following ones are not part of the {@code A} flag. */
  NEW('n'),
  /** A command replaced a key's whole value. */
  OVERWRITTEN('o'),
  TYPE_CHANGED('c'),

  /** A command read a missing key. */
  KEY_MISS('m');

  private final char letter;

  EventClass(char letter) {
    this.letter = letter;
  }

  char letter() {
    return letter;
  }

  int bit() {
    return 1 << ordinal();
  }
}
