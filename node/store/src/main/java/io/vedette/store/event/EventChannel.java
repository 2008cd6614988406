package io.vedette.store.event;

import java.util.Locale;

/**
 * The kinds of channel on which events are published, each with its letter in {@code
 * notify-keyspace-events}.
 */
enum EventChannel {
  KEYSPACE('K'),
  KEYEVENT('E'),
  SUBKEYSPACE('S'),
  SUBKEYEVENT('T'),
  SUBKEYSPACEITEM('I'),
  SUBKEYSPACEEVENT('V');

  final char letter;
  private final String prefix = "__" + name().toLowerCase(Locale.ROOT) + "@";

  EventChannel(char letter) {
    this.letter = letter;
  }

  boolean hasSubkeys() {
    return this != KEYSPACE && this != KEYEVENT;
  }

  /** Returns the name of a channel. Both texts have one char per byte. */
  String nameFor(int database, String suffix) {
    return prefix + database + "__:" + suffix;
  }
}
