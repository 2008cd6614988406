package io.vedette.store.keyspace.layout;

/** Supplies the array for the result of an edit that changes a value's length. */
@FunctionalInterface
public interface ArraySource {
  /** Allocates every array. */
  ArraySource NEW = byte[]::new;

  /** Returns an array with any content. It can be one that an earlier call has returned. */
  byte[] buffer(int length);
}
