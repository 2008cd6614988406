package io.vedette.node.proxy.upstream.queue;

import java.util.Arrays;

/**
 * Stores the bytes of an upstream connection's unanswered commands, so that they can be sent and
 * retried. Commands are stored consecutively in chunks. A chunk is reused when all of its commands
 * are answered, so the steady state allocates nothing.
 */
public final class ResendBuffer {
  private static final int CHUNK_BYTES = 64 * 1024;

  public static final class Chunk {
    public final byte[] bytes;
    private int limit;
    private int live;

    private Chunk(byte[] bytes) {
      this.bytes = bytes;
    }
  }

  private Chunk current;
  private Chunk spare;

  /** Stores a command after its preface, which gets a reply of its own. */
  public void store(PendingCommand pending, byte[] preface, byte[] source, int offset, int length) {
    byte[] both = Arrays.copyOf(preface, preface.length + length);
    System.arraycopy(source, offset, both, preface.length, length);
    pending.pagesAt += preface.length;
    store(pending, both, 0, both.length);
    pending.blockReplies++;
  }

  /** Copies a command's bytes and notes in {@code pending} where they are. */
  public void store(PendingCommand pending, byte[] source, int offset, int length) {
    Chunk chunk;
    if (length > CHUNK_BYTES
        && length == source.length
        && pending.kind == PendingCommand.Kind.TRANSACTION) {
      // Its array has no other user.
      chunk = new Chunk(source);
    } else {
      if (current == null || current.bytes.length - current.limit < length) {
        startChunk(length);
      }
      chunk = current;
      System.arraycopy(source, offset, chunk.bytes, chunk.limit, length);
    }
    pending.chunk = chunk;
    pending.offset = chunk.limit;
    pending.length = length;
    chunk.limit += length;
    chunk.live++;
  }

  /** Frees the command's stored bytes. */
  public void release(PendingCommand pending) {
    Chunk chunk = pending.chunk;
    pending.chunk = null;
    pending.releasePages();
    forgetOne(chunk);
  }

  /** Moves a command's bytes to another buffer. */
  public void move(PendingCommand pending, ResendBuffer to) {
    Chunk chunk = pending.chunk;
    to.store(pending, chunk.bytes, pending.offset, pending.length);
    forgetOne(chunk);
  }

  private void forgetOne(Chunk chunk) {
    if (--chunk.live == 0) {
      chunk.limit = 0;
      if (chunk.bytes.length > CHUNK_BYTES) {
        if (chunk == current) {
          current = null;
        }
      } else if (chunk != current) {
        spare = chunk;
      }
    }
  }

  private void startChunk(int length) {
    if (length <= CHUNK_BYTES && spare != null) {
      current = spare;
      spare = null;
    } else {
      current = new Chunk(new byte[Math.max(CHUNK_BYTES, length)]);
    }
  }
}
