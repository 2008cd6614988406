package io.vedette.transport;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.Channel;
import io.netty.channel.RecvByteBufAllocator;
import io.netty.util.UncheckedBooleanSupplier;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import java.util.function.Supplier;

/**
 * A Netty receive buffer allocator that reads large values directly into their final off-heap
 * memory. Before each read, it asks the connection whether such a value is incomplete. All other
 * input uses ordinary buffers.
 */
public final class ReceiveBuffers implements RecvByteBufAllocator {
  /**
   * The size of the first read after a large value. It is small, because another large value is
   * likely to follow, and the part that arrives with its header must be copied.
   */
  private static final int HEAD_BYTES = 4 * 1024;

  private static final String IO_URING_SOCKET = "io.netty.channel.uring.IoUringSocketChannel";

  private final RecvByteBufAllocator usual;
  private final Supplier<PagedBytes> incomplete;

  /** Lets large values bypass io_uring's buffer ring; null unless the channel uses that ring. */
  private final RingBypass bypass;

  private ReceiveBuffers(
      RecvByteBufAllocator usual, Supplier<PagedBytes> incomplete, RingBypass bypass) {
    this.bypass = bypass;
    this.usual = usual;
    this.incomplete = incomplete;
  }

  /** Installs the allocator. {@code incomplete} supplies the partly received value, or null. */
  public static void install(Channel channel, Supplier<PagedBytes> incomplete) {
    RecvByteBufAllocator usual = channel.config().getRecvByteBufAllocator();
    // Compares the name, because an embedded server may lack the classes of io_uring.
    boolean isIoUring = channel.getClass().getName().equals(IO_URING_SOCKET);
    RingBypass bypass = isIoUring ? RingBypass.of(channel) : null;
    channel.config().setRecvByteBufAllocator(new ReceiveBuffers(usual, incomplete, bypass));
  }

  static boolean isLeavingRing(Channel channel) {
    return channel.config().getRecvByteBufAllocator() instanceof ReceiveBuffers own
        && own.bypass != null
        && own.bypass.isCanceling();
  }

  /** See {@link RingBypass#onReceiveCanceled}. */
  static void onReceiveCanceled(Channel channel) {
    if (channel.config().getRecvByteBufAllocator() instanceof ReceiveBuffers own
        && own.bypass != null) {
      own.bypass.onReceiveCanceled();
    }
  }

  /** Whether the read filled its buffer, so that more input may be waiting. */
  public static boolean isFull(ByteBuf bytes) {
    // A buffer from the io_uring ring is never writable, so its size is checked too.
    return !bytes.isWritable() && bytes.readableBytes() >= HEAD_BYTES;
  }

  /** Appends what was read to a batch. */
  public static void read(ByteBuf bytes, CommandBatch into) {
    PagedBytes value = into.incomplete();
    if (value != null) {
      fill(bytes, value);
      into.onLargeValueBytes();
    }
    int n = bytes.readableBytes();
    byte[] array = into.reserve(n);
    bytes.readBytes(array, into.writeIndex(), n);
    into.advanceWriteIndex(n);
  }

  /**
   * Appends input to a large value. Bytes past its end stay in the buffer or become its {@linkplain
   * PagedBytes#surplus surplus}.
   */
  public static void fill(ByteBuf bytes, PagedBytes value) {
    int n = bytes.readableBytes();
    if (bytes instanceof PagesBuf room && room.wraps(value)) {
      value.filled(n);
    } else {
      n = Math.min(n, value.missing());
      value.fill(bytes.nioBuffer(bytes.readerIndex(), n));
    }
    bytes.skipBytes(n);
  }

  @Override
  public ExtendedHandle newHandle() {
    return new Buffers((ExtendedHandle) usual.newHandle());
  }

  private final class Buffers extends DelegatingHandle implements ExtendedHandle {
    private boolean followsLargeValue;

    Buffers(ExtendedHandle usual) {
      super(usual);
    }

    @Override
    public ByteBuf allocate(ByteBufAllocator allocator) {
      PagedBytes value = incomplete.get();
      boolean followedLargeValue = followsLargeValue;
      followsLargeValue = value != null;
      if (value != null) {
        return PagesBuf.IS_SUPPORTED
            ? PagesBuf.toFill(allocator, value)
            : super.allocate(allocator);
      }
      return followedLargeValue ? allocator.directBuffer(HEAD_BYTES) : super.allocate(allocator);
    }

    @Override
    public void lastBytesRead(int bytes) {
      super.lastBytesRead(bytes);
      if (bypass != null && bytes > 0) {
        bypass.onRead(incomplete.get() != null);
      }
    }

    @Override
    public boolean continueReading(UncheckedBooleanSupplier mayBeMore) {
      return ((ExtendedHandle) delegate()).continueReading(mayBeMore);
    }
  }
}
