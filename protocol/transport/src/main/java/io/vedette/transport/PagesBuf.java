package io.vedette.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import io.netty.buffer.UnpooledUnsafeDirectByteBuf;
import io.netty.channel.Channel;
import io.vedette.offheap.PagedBytes;
import java.nio.ByteBuffer;

/**
 * A Netty buffer over the off-heap memory of a large value. It retains the value until the socket
 * has finished filling or sending the buffer.
 */
public final class PagesBuf extends UnpooledUnsafeDirectByteBuf {
  /**
   * False if Netty needs {@code sun.misc.Unsafe} for this type and may not use it, as in the early
   * 4.2 releases that an embedding application can bring. Large values are then copied.
   */
  static final boolean IS_SUPPORTED = isSupported();

  private final PagedBytes pages;

  private PagesBuf(ByteBufAllocator allocator, PagedBytes pages, ByteBuffer part) {
    super(allocator, part, part.capacity());
    this.pages = pages.retain();
  }

  private static boolean isSupported() {
    try {
      new UnpooledUnsafeDirectByteBuf(UnpooledByteBufAllocator.DEFAULT, 1, 1)
          .writeByte(0)
          .release();
      return true;
    } catch (RuntimeException | LinkageError _) {
      return false;
    }
  }

  /** Writes a range of a value to a channel, and retains the value until it is sent. */
  public static void write(Channel channel, PagedBytes pages, int from, int length) {
    ByteBufAllocator allocator = channel.alloc();
    pages.visit(
        from,
        length,
        part ->
            channel.write(
                IS_SUPPORTED
                    ? new PagesBuf(allocator, pages, part)
                    : allocator.directBuffer(part.remaining()).writeBytes(part),
                channel.voidPromise()));
  }

  /** Returns a buffer over the memory for the value's next bytes. */
  static PagesBuf toFill(ByteBufAllocator allocator, PagedBytes pages) {
    PagesBuf room = new PagesBuf(allocator, pages, pages.writeBuffer());
    room.clear();
    return room;
  }

  boolean wraps(PagedBytes value) {
    return pages == value;
  }

  @Override
  protected void deallocate() {
    super.deallocate();
    pages.release();
  }
}
