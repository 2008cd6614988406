package io.vedette.node.subsystem.replication.replica;

import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandAssembler;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyVisitor;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Buffers the commands of a replicated transaction until its EXEC arrives. It needs no more memory
 * than the master did: the bytes are in small chunks, which are freed as they are applied, and
 * large values are shared.
 */
final class HeldTransaction implements ReplyVisitor {
  /** On a small heap, ZGC rounds an array above 256 KiB up to 2 MiB. */
  private static final int CHUNK_BYTES = 64 * 1024;

  /** A range of a chunk, and the large value that follows it, or null. */
  private record Piece(byte[] chunk, int from, int to, PagedBytes value) {}

  private final ArrayDeque<Piece> pieces = new ArrayDeque<>();
  private final CommandAssembler assembler = new CommandAssembler().enableLargeValues();

  /** The current chunk. Its bytes from {@code start} to {@code end} are in no piece yet. */
  private byte[] chunk;

  private int start;
  private int end;

  boolean isEmpty() {
    return end == 0;
  }

  @Override
  public void bytes(byte[] bytes, int offset, int length) {
    for (int done = 0; done < length; ) {
      if (chunk == null || end == CHUNK_BYTES) {
        endPiece(null);
        chunk = new byte[CHUNK_BYTES];
        start = 0;
        end = 0;
      }
      int count = Math.min(length - done, CHUNK_BYTES - end);
      System.arraycopy(bytes, offset + done, chunk, end, count);
      end += count;
      done += count;
    }
  }

  @Override
  public void pages(PagedBytes pages, int from, int length) {
    endPiece(pages.retain());
  }

  private void endPiece(PagedBytes value) {
    if (end > start) {
      pieces.add(new Piece(chunk, start, end, value));
      start = end;
    }
  }

  /** Passes all commands to the consumer in batches, and frees each batch after the call. */
  void drainTo(Consumer<CommandBatch> consumer) {
    endPiece(null);
    try {
      for (Piece piece = pieces.poll(); piece != null; piece = pieces.poll()) {
        consumer.accept(assembler.append(piece.chunk, piece.from, piece.to - piece.from));
        assembler.dropComplete();
        if (piece.value != null) {
          assembler.append(piece.value);
        }
      }
    } catch (ProtocolException e) {
      throw new IllegalStateException(
          "cannot parse commands that were parsed successfully before", e);
    } finally {
      clear();
    }
  }

  void clear() {
    for (Piece piece = pieces.poll(); piece != null; piece = pieces.poll()) {
      if (piece.value != null) {
        piece.value.release();
      }
    }
    assembler.clear();
    start = 0;
    end = 0;
  }
}
