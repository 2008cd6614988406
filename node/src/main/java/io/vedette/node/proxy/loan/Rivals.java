package io.vedette.node.proxy.loan;

import io.vedette.store.keyspace.HashedBytes;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.Map;

/**
 * Scripts that outrun each other. One that builds a name from a counter needs another key whenever
 * somebody else has counted between two of its tries, and could lose that race for ever. Once that
 * seems to happen, those about the same subject take turns until none is left. They are among the
 * {@link Loans#MOST_AT_ONCE} that are on their way. Confined to one event loop.
 */
final class Rivals {
  private final Map<HashedBytes, ArrayDeque<Borrowing>> lines = new HashMap<>();

  boolean areAny() {
    return !lines.isEmpty();
  }

  /**
   * Whether it may try now; otherwise it is begun in its turn.
   *
   * @param isOutrun whether others are to wait for it, if they do not for anybody yet
   */
  boolean admit(HashedBytes subject, Borrowing one, boolean isOutrun) {
    ArrayDeque<Borrowing> line =
        isOutrun ? lines.computeIfAbsent(subject, _ -> new ArrayDeque<>()) : lines.get(subject);
    if (line == null) {
      return true;
    }
    if (!line.contains(one)) {
      line.add(one);
    }
    return line.peek() == one;
  }

  /** It is over, or waits for something else than its rivals. */
  void leave(HashedBytes subject, Borrowing one) {
    ArrayDeque<Borrowing> line = lines.get(subject);
    if (line == null || line.peek() != one) {
      return;
    }
    line.remove();
    if (line.isEmpty()) {
      lines.remove(subject);
    } else {
      line.element().begin();
    }
  }
}
