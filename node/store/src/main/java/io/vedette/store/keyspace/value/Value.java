package io.vedette.store.keyspace.value;

/**
 * A value of any type. It is never shared between two keys.
 *
 * <p>An unpacked value is modified in place between {@code Database.findForWrite} and {@code
 * Database.changed} or {@code Database.putBack}.
 */
public interface Value {
  ValueType type();

  /** Returns the reply of {@code OBJECT ENCODING}. */
  String encoding();

  /** Returns the number of elements, fields or members; for a string, the number of bytes. */
  long elements();

  /** Whether the value's key must be deleted, which is true for most empty collections. */
  default boolean isVoid() {
    return elements() == 0;
  }

  /** Estimate of the heap that this value occupies; must not depend on counting its elements. */
  long memoryBytes();

  /** Returns a high estimate of the size as RDB. It may visit every element. */
  default long serializedBytes() {
    return memoryBytes();
  }

  /**
   * Returns a running total of the bytes that writes have cloned in addition to the elements that
   * they replaced, because a view or copy shared them.
   */
  default long clonedBytes() {
    return 0;
  }

  /** Returns an independent copy. */
  Value copy();

  /**
   * Mixes the content, independent of its internal order where the type has none, into a digest.
   */
  void digestInto(EntryDigest digest);

  /**
   * Returns a point-in-time view. A packed value's view must be written before the next change. Any
   * other view stays valid, and its creation must not visit every element.
   */
  FrozenValue freeze();

  /**
   * Like {@link #freeze}, for a hash of everything that must be equal on all copies of a shard. The
   * hash does not depend on the encoding.
   */
  ContentHash.Source freezeFor(ContentHash hash);

  /** An earlier state of a value, which a transaction can return to. */
  interface Savepoint {
    /** Returns the value as it was. Savepoints of one value are used in reverse order. */
    Value rollBack();

    /** Ends a savepoint that was not rolled back. */
    default void release() {}
  }

  /** Remembers the current state. The cost must not be proportional to the size of the value. */
  default Savepoint savepoint() {
    Value copy = copy();
    return () -> copy;
  }
}
