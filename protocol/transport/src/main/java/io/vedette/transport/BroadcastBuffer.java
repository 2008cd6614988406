package io.vedette.transport;

import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelFuture;
import io.netty.util.concurrent.FastThreadLocal;
import io.vedette.runtime.memory.MemoryLedger;
import java.nio.ByteBuffer;

/**
 * Holds a message once for all subscribers of an event loop. They get it one after another, so
 * comparing it with the previous message finds the buffer to share, and costs less than a copy.
 */
final class BroadcastBuffer {

  /** A smaller message is copied, because each write of a shared one needs objects on the heap. */
  static final int MIN_BYTES = 4 * 1024;

  /**
   * The last large message and the last batch that are not completely sent, for RESP2 and RESP3.
   */
  private static final FastThreadLocal<BroadcastBuffer[]> LATEST =
      new FastThreadLocal<>() {
        @Override
        protected BroadcastBuffer[] initialValue() {
          return new BroadcastBuffer[4];
        }
      };

  private final MemoryLedger ledger;
  private final ByteBuf content;
  private final int index;
  private int unfinishedWrites;

  private BroadcastBuffer(MemoryLedger ledger, ByteBuf content, int index) {
    this.ledger = ledger;
    this.content = content;
    this.index = index;
    ledger.addBroadcast(content.readableBytes());
  }

  static ChannelFuture write(
      Channel channel, MemoryLedger ledger, ByteBuffer message, boolean isBatch) {
    BroadcastBuffer[] latest = LATEST.get();
    int index = (message.get(message.position()) == '>' ? 1 : 0) + (isBatch ? 2 : 0);
    if (latest[index] == null
        || latest[index].ledger != ledger
        || !latest[index].content.nioBuffer().equals(message)) {
      ByteBuf content = channel.alloc().directBuffer(message.remaining()).writeBytes(message);
      latest[index] = new BroadcastBuffer(ledger, content, index);
    }
    return latest[index].writeTo(channel);
  }

  private ChannelFuture writeTo(Channel channel) {
    IncrementalEncryption.installIfEncrypted(channel);
    unfinishedWrites++;
    return channel.write(content.retainedDuplicate()).addListener(_ -> onWriteFinished());
  }

  private void onWriteFinished() {
    if (--unfinishedWrites == 0) {
      BroadcastBuffer[] latest = LATEST.get();
      latest[index] = latest[index] == this ? null : latest[index];
      ledger.addBroadcast(-content.readableBytes());
      content.release();
    }
  }
}
