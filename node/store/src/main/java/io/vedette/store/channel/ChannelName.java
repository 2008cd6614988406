package io.vedette.store.channel;

import io.vedette.store.keyspace.layout.HashedBytes;
import java.util.Arrays;

/** Name of a channel or a pattern: any bytes. Immutable. */
public final class ChannelName implements Comparable<ChannelName> {
  private final byte[] bytes;
  private final int hash;

  private ChannelName(byte[] bytes) {
    this.bytes = bytes;
    this.hash = HashedBytes.hash(bytes, 0, bytes.length);
  }

  /** Creates a name from a copy of the given range. */
  public static ChannelName of(byte[] source, int offset, int length) {
    return new ChannelName(Arrays.copyOfRange(source, offset, offset + length));
  }

  /** Returns the backing array, which must not be modified. */
  public byte[] bytes() {
    return bytes;
  }

  @Override
  public boolean equals(Object other) {
    return other instanceof ChannelName name
        && hash == name.hash
        && Arrays.equals(bytes, name.bytes);
  }

  @Override
  public int hashCode() {
    return hash;
  }

  @Override
  public int compareTo(ChannelName other) {
    return Arrays.compare(bytes, other.bytes);
  }
}
