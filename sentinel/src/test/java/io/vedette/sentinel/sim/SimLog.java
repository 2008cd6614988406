package io.vedette.sentinel.sim;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * The immutable log of a model copy. Logs share their entries until they diverge, so an append or a
 * comparison usually takes constant time.
 */
final class SimLog extends AbstractList<Long> {
  static final SimLog EMPTY = new SimLog(List.of(), 0);

  /** Only grows. The entries from {@link #size} on belong to longer logs. */
  private final List<Long> shared;

  private final int size;

  private SimLog(List<Long> shared, int size) {
    this.shared = shared;
    this.size = size;
  }

  @Override
  public Long get(int index) {
    return shared.get(Objects.checkIndex(index, size));
  }

  @Override
  public int size() {
    return size;
  }

  SimLog plus(List<Long> entries) {
    List<Long> longer = size > 0 && size == shared.size() ? shared : new ArrayList<>(this);
    longer.addAll(entries);
    return new SimLog(longer, longer.size());
  }

  SimLog prefix(int length) {
    Objects.checkFromToIndex(0, length, size);
    return new SimLog(shared, length);
  }

  boolean isPrefixOf(SimLog other) {
    return size <= other.size && (shared == other.shared || equals(other.prefix(size)));
  }
}
