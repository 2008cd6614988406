package io.vedette.store.keyspace.listener;

/** A client whose transaction must fail when a watched key changes. */
@FunctionalInterface
public interface WatchListener {
  /** A watched key has changed; may be called more than once. */
  void watchedKeyChanged();
}
