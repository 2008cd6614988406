package io.vedette.store.type.list;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.keyspace.layout.SplitBytes;
import io.vedette.store.type.packed.PackedElement;

/**
 * A list chunk with a single element that is too large for one array. The chunk's array holds an
 * empty string as a placeholder, so cursors move through it as usual.
 *
 * <p>The chunk exceeds every {@link ListLimit}, so it is never extended or merged. It is replaced
 * or removed as a whole.
 */
final class LargeElementChunk extends ListChunk {
  private static final byte[] PLACEHOLDER = ListChunk.of(0, new byte[0], 0, 0).bytes;

  private final SplitBytes element;

  LargeElementChunk(int epoch, SplitBytes element) {
    super(epoch, PLACEHOLDER, 0, PLACEHOLDER.length, 1);
    this.element = element;
  }

  @Override
  ListChunk copy(int inEpoch) {
    return new LargeElementChunk(inEpoch, element);
  }

  @Override
  int listpackBytes() {
    return PackedElement.bytesForString(element.length()) + LISTPACK_BYTES;
  }

  @Override
  long memoryBytes() {
    return super.memoryBytes() + element.memoryBytes();
  }

  @Override
  void reply(ReplyBuffer reply, int at) {
    element.reply(reply);
  }

  @Override
  byte[] text(int at) {
    return element.toByteArray();
  }

  @Override
  boolean matches(ListPattern pattern, int at) {
    return pattern.matches(element);
  }

  @Override
  void copyElementsTo(byte[] target, int at) {
    int length = element.length();
    PackedElement.writeFrame(target, at, length);
    element.copyTo(0, target, PackedElement.stringOffset(target, at), length);
  }
}
