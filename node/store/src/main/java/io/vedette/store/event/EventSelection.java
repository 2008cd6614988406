package io.vedette.store.event;

/**
 * The value of {@code notify-keyspace-events}.
 *
 * @param classes the bits of the enabled {@link EventClass}es
 * @param keyspace whether {@code __keyspace@} messages are sent, whose channel is the key
 * @param keyevent whether {@code __keyevent@} messages are sent, whose channel is the event
 */
public record EventSelection(int classes, boolean keyspace, boolean keyevent) {
  /** Redis's default, which disables all notifications. */
  public static final EventSelection NOTHING = new EventSelection(0, false, false);

  private static final int ALL = allClasses();

  private static int allClasses() {
    int all = 0;
    for (EventClass one : EventClass.values()) {
      all |= one == EventClass.NEW || one == EventClass.KEY_MISS ? 0 : one.bit();
    }
    return all;
  }

  /** Parses the flag letters; returns null if one is unknown. */
  public static EventSelection parse(String letters) {
    int classes = 0;
    boolean keyspace = false;
    boolean keyevent = false;
    for (char letter : letters.toCharArray()) {
      switch (letter) {
        case 'A' -> classes |= ALL;
        case 'K' -> keyspace = true;
        case 'E' -> keyevent = true;
        default -> {
          int bit = bit(letter);
          if (bit == 0) {
            return null;
          }
          classes |= bit;
        }
      }
    }
    return new EventSelection(classes, keyspace, keyevent);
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
   * Returns the flag letters as Redis formats them, which omits {@code n} if there is {@code A}.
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
    if (keyspace) {
      letters.append('K');
    }
    if (keyevent) {
      letters.append('E');
    }
    if ((classes & EventClass.KEY_MISS.bit()) != 0) {
      letters.append('m');
    }
    return letters.toString();
  }

  /** Whether notifications for new keys or key misses are enabled. */
  public boolean watchesKeys() {
    return (enabledClasses() & (EventClass.NEW.bit() | EventClass.KEY_MISS.bit())) != 0;
  }

  /** Returns the bits of the classes for which notifications are published. */
  int enabledClasses() {
    return keyspace || keyevent ? classes : 0;
  }
}
