package io.vedette.store.keyspace.listener;

import java.util.List;

/** Forwards each change to several {@link ChangeListener}s. */
public record ChangeListeners(List<ChangeListener> all) implements ChangeListener {
  /** Combines the listeners into one; returns null if there are none. */
  public static ChangeListener of(List<ChangeListener> listeners) {
    return switch (listeners.size()) {
      case 0 -> null;
      case 1 -> listeners.getFirst();
      default -> new ChangeListeners(List.copyOf(listeners));
    };
  }

  @Override
  public void onChange(int database, byte[] bytes, int offset, int length) {
    for (ChangeListener listener : all) {
      listener.onChange(database, bytes, offset, length);
    }
  }

  @Override
  public void onExchange() {
    for (ChangeListener listener : all) {
      listener.onExchange();
    }
  }
}
