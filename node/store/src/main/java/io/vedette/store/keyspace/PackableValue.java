package io.vedette.store.keyspace;

/**
 * A value that is packed into its entry, after the key, while it is small, and is a separate object
 * when it is large.
 *
 * <p>For a packed value, an instance is only a view for one command: it reads and edits the entry's
 * array starting at {@link #from}. An edit that changes the length creates a new array with the
 * same prefix, and {@link Database#putBack} replaces the entry with it. A newly created value has
 * its bytes at offset 0 until it is stored.
 */
public abstract class PackableValue implements Value {
  private byte[] bytes;
  private final int from;

  /** A packed value: the bytes of an array from a place on. */
  protected PackableValue(byte[] bytes, int from) {
    this.bytes = bytes;
    this.from = from;
  }

  /** A large value. */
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

  /** Where a packed value begins in its array; 0 where it lies in no entry yet. */
  public final int from() {
    return from;
  }

  /** The form of a packed value. */
  public abstract PackedForm form();

  /** An edit of a packed value answered with this array. */
  protected final void edited(byte[] array) {
    bytes = array;
  }

  /** The value is an object of its own from now on. */
  protected final void unpacked() {
    bytes = null;
  }

  /** What {@code OBJECT ENCODING} answers of a large value. */
  protected abstract String largeEncoding();

  /** Estimate of the heap that a large value occupies; kept as it changes, not counted. */
  protected abstract long largeMemoryBytes();

  @Override
  public final ValueType type() {
    return form().type();
  }

  @Override
  public final String encoding() {
    return isPacked() ? form().encoding() : largeEncoding();
  }

  @Override
  public final long memoryBytes() {
    return isPacked() ? PackedEntry.arrayBytes(bytes.length) : largeMemoryBytes();
  }
}
