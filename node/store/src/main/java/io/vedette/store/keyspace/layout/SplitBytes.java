package io.vedette.store.keyspace.layout;

import io.vedette.protocol.rdb.RdbWriter;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.Arrays;
import java.util.BitSet;

/**
 * A large byte string, stored on the heap as a sequence of small arrays called pieces. A single
 * array could occupy several times its size; see {@link HeapLayout}.
 *
 * <p>Copies share the pieces by copy-on-write. An instance that is never written can be shared
 * directly. Confined to one thread.
 */
public final class SplitBytes {
  /** The maximum length of a byte string that is stored as one array. */
  public static final int MAX_UNSPLIT_BYTES = 64 * 1024;

  /** The length of every piece except the last. */
  public static final int PIECE_BYTES = 16 * 1024;

  private static final int OBJECT_BYTES = 32;

  /**
   * The shared piece for zero padding that has not been written yet. It counts toward memory usage
   * like any other piece.
   */
  private static final byte[] ZEROS = new byte[PIECE_BYTES];

  /** The pieces, which are zero after the content. The array may have unused slots at its end. */
  private byte[][] pieces;

  private int length;

  /** The pieces that no copy shares; null if even the array of pieces may be shared. */
  private BitSet owned;

  private SplitBytes(byte[][] pieces, int length) {
    this.pieces = pieces;
    this.length = length;
  }

  /** Creates a string of zero bytes. */
  public static SplitBytes ofZeros(int length) {
    byte[][] pieces = new byte[piecesFor(length)][];
    Arrays.fill(pieces, ZEROS);
    if (length % PIECE_BYTES != 0) {
      pieces[pieces.length - 1] = new byte[length % PIECE_BYTES];
    }
    return new SplitBytes(pieces, length);
  }

  public static SplitBytes copyOf(byte[] source, int offset, int length) {
    byte[][] pieces = new byte[piecesFor(length)][];
    for (int i = 0; i < pieces.length; i++) {
      int done = i * PIECE_BYTES;
      int from = offset + done;
      pieces[i] = Arrays.copyOfRange(source, from, from + Math.min(PIECE_BYTES, length - done));
    }
    return new SplitBytes(pieces, length);
  }

  /** Whether a byte string of this length is too long for one array. */
  public static boolean isLarge(long length) {
    return length > MAX_UNSPLIT_BYTES;
  }

  private static int piecesFor(int length) {
    return Math.ceilDiv(length, PIECE_BYTES);
  }

  public int length() {
    return length;
  }

  /** Estimate of the heap in use, as if no piece were shared. */
  public long memoryBytes() {
    int last = piecesFor(length) - 1;
    long bytes = OBJECT_BYTES + HeapLayout.arrayBytes(Long.BYTES * pieces.length);
    return last < 0
        ? bytes
        : bytes
            + last * HeapLayout.arrayBytes(PIECE_BYTES)
            + HeapLayout.arrayBytes(pieces[last].length);
  }

  /** Returns an independent copy in constant time. */
  public SplitBytes copy() {
    owned = null;
    return new SplitBytes(pieces, length);
  }

  // ---- reading

  /** Returns the piece that holds the byte at this index. It must not be modified. */
  public byte[] pieceAt(int at) {
    return pieces[at / PIECE_BYTES];
  }

  /** Receives a range of one piece, and the number of bytes that were visited before it. */
  @FunctionalInterface
  private interface PieceVisitor {
    void visit(byte[] piece, int offset, int count, int done);
  }

  private void visit(int from, int count, PieceVisitor visitor) {
    for (int done = 0; done < count; ) {
      int offset = (from + done) % PIECE_BYTES;
      int part = Math.min(count - done, PIECE_BYTES - offset);
      visitor.visit(pieceAt(from + done), offset, part, done);
      done += part;
    }
  }

  public void copyTo(int from, byte[] target, int at, int count) {
    visit(
        from,
        count,
        (piece, offset, part, done) -> System.arraycopy(piece, offset, target, at + done, part));
  }

  public byte[] toByteArray() {
    byte[] all = new byte[length];
    copyTo(0, all, 0, length);
    return all;
  }

  /** Whether the content equals a range of an array. */
  public boolean hasContent(byte[] other, int offset, int count) {
    if (count != length) {
      return false;
    }
    for (int at = 0; at < length; at += PIECE_BYTES) {
      int part = Math.min(PIECE_BYTES, length - at);
      if (!Arrays.equals(pieceAt(at), 0, part, other, offset + at, offset + at + part)) {
        return false;
      }
    }
    return true;
  }

  /** Replies with the content as a bulk string. */
  public void reply(ReplyBuffer reply) {
    reply(reply, 0, length);
  }

  /** Replies with a range as a bulk string. */
  public void reply(ReplyBuffer reply, int from, int count) {
    reply.beginBulk(count);
    visit(from, count, (piece, offset, part, _) -> reply.raw(piece, offset, part));
    reply.endBulk();
  }

  /** Writes the content as an RDB string. */
  public void writeTo(RdbWriter out) {
    if (RdbWriter.mayCompress(length)) {
      out.writeString(toByteArray(), 0, length);
    } else {
      out.length(length);
      writeRaw(out, 0, length);
    }
  }

  /** Writes a range to an RDB without a length prefix. */
  public void writeRaw(RdbWriter out, int from, int count) {
    visit(from, count, (piece, offset, part, _) -> out.writeRaw(piece, offset, part));
  }

  // ---- writing

  /** Writes bytes at an offset, padding with zeros if it is beyond the end. */
  public void write(int at, byte[] source, int offset, int count) {
    int end = Math.addExact(at, count);
    if (end > length) {
      reserve(end);
    }
    // Allocate first, so that the content is unchanged if the heap is full.
    for (int i = at / PIECE_BYTES; count > 0 && i < piecesFor(end); i++) {
      own(i);
    }
    visit(
        at,
        count,
        (piece, to, part, done) -> System.arraycopy(source, offset + done, piece, to, part));
    length = Math.max(length, end);
  }

  /** Overwrites an existing byte. */
  public void set(int at, byte value) {
    own(at / PIECE_BYTES)[at % PIECE_BYTES] = value;
  }

  private void ownDirectory() {
    if (owned == null) {
      pieces = pieces.clone();
      owned = new BitSet();
    }
  }

  private byte[] own(int index) {
    ownDirectory();
    if (!owned.get(index)) {
      pieces[index] = pieces[index].clone();
      owned.set(index);
    }
    return pieces[index];
  }

  /** Adds capacity in whole pieces. */
  private void reserve(int capacity) {
    ownDirectory();
    int used = piecesFor(length);
    int needed = piecesFor(capacity);
    if (used > 0 && pieces[used - 1].length < PIECE_BYTES) {
      pieces[used - 1] = Arrays.copyOf(pieces[used - 1], PIECE_BYTES);
      owned.set(used - 1);
    }
    if (needed > pieces.length) {
      pieces = Arrays.copyOf(pieces, needed + needed / 8);
    }
    for (int i = used; i < needed; i++) {
      pieces[i] = ZEROS;
      owned.clear(i);
    }
  }
}
