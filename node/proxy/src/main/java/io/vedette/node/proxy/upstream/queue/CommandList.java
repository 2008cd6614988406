package io.vedette.node.proxy.upstream.queue;

import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The commands of a {@link CommandQueue}, in the client's order. It also counts those that make the
 * order worth checking. The links are part of each command, so the list allocates nothing.
 */
final class CommandList implements Iterable<PendingCommand> {
  /** A command's place in the list. */
  static final class Entry {
    private PendingCommand previous;
    private PendingCommand next;
    private boolean isLinked;
    private boolean isIrregular;

    boolean isLinked() {
      return isLinked;
    }
  }

  private PendingCommand first;
  private PendingCommand last;
  private int irregularCount;

  boolean isEmpty() {
    return first == null;
  }

  /** Inserts a command before another, or at the end if that is null. */
  void insert(PendingCommand command, PendingCommand successor) {
    join(successor == null ? last : successor.entry().previous, command);
    join(command, successor);
    command.entry().isLinked = true;
  }

  void remove(PendingCommand command) {
    Entry entry = command.entry();
    join(entry.previous, entry.next);
    irregularCount -= entry.isIrregular ? 1 : 0;
    entry.previous = null;
    entry.next = null;
    entry.isLinked = false;
    entry.isIrregular = false;
  }

  private void join(PendingCommand earlier, PendingCommand later) {
    if (earlier == null) {
      first = later;
    } else {
      earlier.entry().next = later;
    }
    if (later == null) {
      last = earlier;
    } else {
      later.entry().previous = earlier;
    }
  }

  /**
   * Records that a read or write could overtake this command although it uses the usual connection.
   */
  void markIrregular(PendingCommand command) {
    irregularCount += command.entry().isIrregular ? 0 : 1;
    command.entry().isIrregular = true;
  }

  boolean hasIrregular() {
    return irregularCount > 0;
  }

  /** Returns the commands in order. The list must not change while the stream is in use. */
  Stream<PendingCommand> stream() {
    return Stream.iterate(first, Objects::nonNull, command -> command.entry().next);
  }

  @Override
  public Iterator<PendingCommand> iterator() {
    return new Iterator<>() {
      private PendingCommand upcoming = first;

      @Override
      public boolean hasNext() {
        return upcoming != null;
      }

      @Override
      public PendingCommand next() {
        if (upcoming == null) {
          throw new NoSuchElementException();
        }
        PendingCommand current = upcoming;
        upcoming = current.entry().next;
        return current;
      }
    };
  }

  /** Returns the oldest command, or null. */
  PendingCommand first() {
    return first;
  }
}
