package io.vedette.store.event;

import java.util.stream.Stream;

/**
 * The value of {@code notify-keyspace-events}.
 *
 * @param classes the bits of the enabled {@link EventClass}es
 * @param channels the letters of the enabled {@link EventChannel}s, in their order
 */
public record EventSelection(int classes, String channels) {
  /** Redis's default, which disables all notifications. */
  public static final EventSelection NOTHING = new EventSelection(0, "");

  private static final int ALL = EventClass.NEW.bit() - 1;

  /** Parses the flag letters; returns null if one is unknown. */
  public static EventSelection parse(String letters) {
    StringBuilder channels = new StringBuilder();
    for (EventChannel channel : EventChannel.values()) {
      if (letters.indexOf(channel.letter) >= 0) {
        channels.append(channel.letter);
      }
    }
    int classes = 0;
    for (char letter : letters.toCharArray()) {
      int bits = letter == 'A' ? ALL : bit(letter);
      if (bits == 0 && channels.indexOf(String.valueOf(letter)) < 0) {
        return null;
      }
      classes |= bits;
    }
    return new EventSelection(classes, channels.toString());
  }

  private static int bit(char letter) {
    for (EventClass one : EventClass.values()) {
      if (one.letter() == letter) {
        return one.bit();
      }
    }
    return 0;
  }

  /**
   * Returns the flag letters as Redis formats them, which omits {@code n}, {@code o} and {@code c}
   * if there is {@code A}.
   */
  public String letters() {
    StringBuilder letters = new StringBuilder();
    if ((classes & ALL) == ALL) {
      letters.append('A');
    } else {
      for (EventClass one : EventClass.values()) {
        if (one != EventClass.KEY_MISS && (classes & one.bit()) != 0) {
          letters.append(one.letter());
        }
      }
    }
    String miss = (classes & EventClass.KEY_MISS.bit()) != 0 ? "m" : "";
    return letters + channels.replaceFirst("^K?E?", "$0" + miss);
  }

  boolean has(EventChannel channel) {
    return channels.indexOf(channel.letter) >= 0;
  }

  boolean hasSubkeys() {
    return Stream.of(EventChannel.values()).anyMatch(it -> it.hasSubkeys() && has(it));
  }

  /** Whether notifications for new keys or key misses are enabled. */
  public boolean watchesKeys() {
    return (enabledClasses() & (EventClass.NEW.bit() | EventClass.KEY_MISS.bit())) != 0;
  }

  /** Returns the bits of the classes for which notifications are published. */
  int enabledClasses() {
    return channels.isEmpty() ? 0 : classes;
  }
}
