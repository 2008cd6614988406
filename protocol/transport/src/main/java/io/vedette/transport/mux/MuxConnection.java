package io.vedette.transport.mux;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFutureListener;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.channel.WriteBufferWaterMark;
import io.netty.channel.socket.ChannelInputShutdownEvent;
import io.netty.channel.socket.ChannelOutputShutdownEvent;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.ArrayDeque;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One end of a multiplexed connection: a socket that carries {@linkplain MuxStream streams} as
 * {@linkplain MuxFrame frames}. The streams' writes in one event loop iteration are flushed
 * together, after the tasks that were queued at the time of the first write. The socket is always
 * read, because each stream has its own flow control. Confined to its event loop.
 */
abstract class MuxConnection extends ChannelInboundHandlerAdapter {
  private static final Logger LOG = LoggerFactory.getLogger(MuxConnection.class);

  /** Backpressure thresholds in unsent bytes: streams resume at the first, pause at the second. */
  private static final WriteBufferWaterMark UNSENT =
      new WriteBufferWaterMark(128 * 1024, 256 * 1024);

  /** The size of the buffers in which outgoing frames are collected. */
  private static final int BUFFER_BYTES = 32 * 1024;

  /** A buffer with less free space than this is written out instead of taking another frame. */
  private static final int MIN_ROOM_BYTES = 256;

  final Channel socket;

  private final IntObjectMap<MuxStream> muxStreams = new IntObjectHashMap<>();

  /** The streams that wait for the socket to become writable, each listed once. */
  private final ArrayDeque<MuxStream> waiting = new ArrayDeque<>();

  private final Runnable flushTask = this::flush;
  private boolean flushScheduled;
  private ByteBuf out;

  /** The part of the current frame header that has been received. */
  private final ByteBuf head = Unpooled.wrappedBuffer(new byte[MuxFrame.HEAD_BYTES]).clear();

  /** The stream that receives the current DATA frame; null if it is already closed. */
  private MuxStream receiver;

  private int missingBytes;

  MuxConnection(Channel socket) {
    this.socket = socket;
    socket.config().setWriteBufferWaterMark(UNSENT).setAutoRead(true);
  }

  /** Called when the peer opens a new stream. */
  abstract void onOpen(int id, int muxPort) throws ProtocolException;

  /** Called when the last stream has closed. */
  abstract void onLastStreamClosed();

  // ---- input

  @Override
  public void channelRead(ChannelHandlerContext context, Object message) throws ProtocolException {
    ByteBuf bytes = (ByteBuf) message;
    try {
      while (bytes.isReadable() && socket.isActive()) {
        if (missingBytes > 0) {
          readData(bytes);
        } else {
          readHead(bytes);
        }
      }
    } finally {
      bytes.release();
    }
  }

  private void readData(ByteBuf bytes) {
    int n = Math.min(missingBytes, bytes.readableBytes());
    missingBytes -= n;
    if (receiver == null) {
      bytes.skipBytes(n);
    } else {
      receiver.receive(bytes.readRetainedSlice(n));
    }
  }

  private void readHead(ByteBuf bytes) throws ProtocolException {
    head.writeBytes(bytes, Math.min(head.writableBytes(), bytes.readableBytes()));
    if (head.isWritable()) {
      return;
    }
    MuxFrame kind = MuxFrame.of(head.readByte());
    int id = head.readInt();
    int number = head.readInt();
    head.clear();
    MuxStream muxStream = muxStreams.get(id);
    if (kind == null || number < 0 || kind == MuxFrame.OPEN && muxStream != null) {
      throw new ProtocolException("invalid frame on a multiplexed connection");
    }
    switch (kind) {
      case OPEN -> onOpen(id, number);
      case DATA -> {
        receiver = muxStream;
        missingBytes = number;
        if (muxStream != null) {
          muxStream.expect(number);
        }
      }
      case CREDIT -> {
        if (muxStream != null) {
          muxStream.onCredit(number);
        }
      }
      case END -> {
        if (muxStream != null) {
          muxStream.onEnd();
        }
      }
    }
  }

  // ---- for streams

  /** Routes frames to the stream and registers it with the event loop, activating its handlers. */
  final void add(MuxStream muxStream) {
    muxStreams.put(muxStream.number(), muxStream);
    socket.eventLoop().register(muxStream);
  }

  /** Removes a closed stream and notifies the peer. */
  final void remove(MuxStream muxStream) {
    muxStreams.remove(muxStream.number());
    waiting.remove(muxStream);
    send(MuxFrame.END, muxStream.number(), 0);
    if (muxStreams.isEmpty()) {
      onLastStreamClosed();
    }
  }

  /** Returns whether a stream may send now. If not, it is resumed when the socket is writable. */
  final boolean tryAcquireSendTurn(MuxStream muxStream) {
    if (!socket.isWritable() && !waiting.contains(muxStream)) {
      waiting.add(muxStream);
    }
    return socket.isWritable();
  }

  final void send(MuxFrame kind, int id, int number) {
    if (socket.isActive()) {
      kind.write(writeBuffer(), id, number);
    }
  }

  /** Copies up to {@code maxBytes} leading bytes into a DATA frame and returns their number. */
  final int sendData(int id, ByteBuf bytes, int maxBytes) {
    ByteBuf to = writeBuffer();
    int n = Math.min(maxBytes, to.writableBytes() - MuxFrame.HEAD_BYTES);
    MuxFrame.DATA.write(to, id, n);
    to.writeBytes(bytes, bytes.readerIndex(), n);
    return n;
  }

  /** Closes the socket after all pending output has been written. */
  final void close() {
    writeOut();
    socket.writeAndFlush(Unpooled.EMPTY_BUFFER).addListener(ChannelFutureListener.CLOSE);
  }

  // ---- output

  private ByteBuf writeBuffer() {
    if (out != null && out.writableBytes() < MIN_ROOM_BYTES) {
      writeOut();
    }
    if (out == null) {
      out = socket.alloc().directBuffer(BUFFER_BYTES, BUFFER_BYTES);
    }
    if (!flushScheduled) {
      flushScheduled = true;
      socket.eventLoop().execute(flushTask);
    }
    return out;
  }

  private void writeOut() {
    ByteBuf full = out;
    out = null;
    if (full != null) {
      socket.write(full, socket.voidPromise());
    }
  }

  private void flush() {
    flushScheduled = false;
    writeOut();
    socket.flush();
  }

  @Override
  public void channelWritabilityChanged(ChannelHandlerContext context) {
    while (socket.isWritable() && !waiting.isEmpty()) {
      waiting.poll().resumeWrites();
    }
  }

  // ---- closing

  @Override
  public void userEventTriggered(ChannelHandlerContext context, Object event) {
    if (event == ChannelInputShutdownEvent.INSTANCE
        || event == ChannelOutputShutdownEvent.INSTANCE) {
      context.close();
    }
  }

  @Override
  public void exceptionCaught(ChannelHandlerContext context, Throwable cause) {
    if (cause instanceof ProtocolException) {
      LOG.warn(
          "Closing the multiplexed connection to {}: {}",
          socket.remoteAddress(),
          cause.getMessage());
    } else if (!(cause instanceof IOException)) {
      LOG.warn(
          "Closing the multiplexed connection to {} after an error", socket.remoteAddress(), cause);
    }
    context.close();
  }

  @Override
  public void channelInactive(ChannelHandlerContext context) {
    List.copyOf(muxStreams.values()).forEach(MuxStream::onEnd);
  }
}
