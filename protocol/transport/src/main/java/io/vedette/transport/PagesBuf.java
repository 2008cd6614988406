package io.vedette.transport;

import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.UnpooledUnsafeDirectByteBuf;
import io.netty.channel.Channel;
import io.vedette.offheap.PagedBytes;
import java.nio.ByteBuffer;

/**
 * A Netty buffer over the off-heap memory of a large value. It retains the value until the socket
 * has finished filling or sending the buffer.
 */
public final class PagesBuf extends UnpooledUnsafeDirectByteBuf {
  private final PagedBytes pages;

  private PagesBuf(ByteBufAllocator allocator, PagedBytes pages, ByteBuffer part) {
    super(allocator, part, part.capacity());
    this.pages = pages.retain();
  }

  /** Writes a range of a value to a channel, and retains the value until it is sent. */
  public static void write(Channel channel, PagedBytes pages, int from, int length) {
    ByteBufAllocator allocator = channel.alloc();
    pages.visit(
        from,
        length,
        part -> channel.write(new PagesBuf(allocator, pages, part), channel.voidPromise()));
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
