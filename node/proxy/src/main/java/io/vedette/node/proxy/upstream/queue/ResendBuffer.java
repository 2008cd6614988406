package io.vedette.node.proxy.upstream.queue;

/**
 * Stores requests consecutively in chunks, so that they can be sent and retried. A chunk is reused
 * when all of its requests are released, so the steady state allocates nothing.
 */
public final class ResendBuffer {
  private static final int CHUNK_BYTES = 64 * 1024;

  /** An array of requests. */
  final class Chunk {
    private final byte[] bytes;
    private int limit;
    private int requests;

    private Chunk(byte[] bytes) {
      this.bytes = bytes;
    }

    byte[] bytes() {
      return bytes;
    }

    /** Returns the end of the newest request. */
    int limit() {
      return limit;
    }

    private Chunk retain(int length) {
      limit += length;
      requests++;
      return this;
    }

    /** Frees one request, and returns a chunk that holds only its copy. */
    Chunk exchange(byte[] copy) {
      release();
      return new Chunk(copy).retain(copy.length);
    }

    /** Frees one request. */
    void release() {
      if (--requests > 0) {
        return;
      }
      limit = 0;
      if (bytes.length != CHUNK_BYTES) {
        current = current == this ? null : current;
      } else if (current != this) {
        spare = this;
      }
    }
  }

  private Chunk current;
  private Chunk spare;

  /** Copies a request, and returns the chunk that ends with it. */
  Chunk append(byte[] source, int offset, int length) {
    if (current == null || current.bytes.length - current.limit < length) {
      startChunk(length);
    }
    System.arraycopy(source, offset, current.bytes, current.limit, length);
    return current.retain(length);
  }

  /** Stores a request whose array has no other user, so that a large one needs no copy. */
  Chunk adopt(byte[] request) {
    return request.length > CHUNK_BYTES
        ? new Chunk(request).retain(request.length)
        : append(request, 0, request.length);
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
