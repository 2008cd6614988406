package io.vedette.store.keyspace.value;

import io.vedette.store.keyspace.layout.HeapLayout;

/**
 * A value that is packed into its entry, after the key, while it is small, and is a separate object
 * when it is large.
 *
 * <p>For a packed value, an instance is only a view for one command: it reads and edits the entry's
 * array starting at {@link #from}. An edit that changes the length creates a new array with the
 * same prefix. Every edit must be stored with {@code Database.putBack}, because the array can be a
 * copy. A newly created value has its bytes at offset 0 until it is stored.
 */
public abstract class PackableValue implements Value {
  private byte[] bytes;
  private final int from;

  /** Creates a packed value that starts at the given offset. */
  protected PackableValue(byte[] bytes, int from) {
    this.bytes = bytes;
    this.from = from;
  }

  /** Creates a value that is not packed. */
  protected PackableValue() {
    this(null, 0);
  }

  public final boolean isPacked() {
    return bytes != null;
  }

  /** The array that holds a packed value, from {@link #from} to its end. */
  public final byte[] bytes() {
    return bytes;
  }

  /** Returns a packed value's offset in its array; 0 if it is not stored in an entry yet. */
  public final int from() {
    return from;
  }

  /** Returns the type, the reported encoding and, for a packed value, the layout. */
  public abstract PackedForm form();

  /** Adopts the array that an edit of the packed value returned. */
  protected final void edited(byte[] array) {
    bytes = array;
  }

  /** Marks the value as no longer packed. */
  protected final void unpacked() {
    bytes = null;
  }

  /** Estimates the heap usage of a large value, without traversing it. */
  protected abstract long largeMemoryBytes();

  @Override
  public final ValueType type() {
    return form().type();
  }

  @Override
  public String encoding() {
    return form().encoding();
  }

  @Override
  public final long memoryBytes() {
    return isPacked() ? HeapLayout.arrayBytes(bytes.length) : largeMemoryBytes();
  }
}
