package io.vedette.store.type.hyperloglog;

import io.vedette.store.command.CommandError;
import io.vedette.store.type.string.StringBytes;
import java.util.Arrays;

/**
 * The bytes of one HyperLogLog: {@code HYLL}, the encoding, three zero bytes, the cached estimate
 * and the registers. The estimate has eight bytes in little endian, and its highest bit marks it as
 * stale.
 */
final class HyperLogLog {
  /** Bits of a hash that choose the register. */
  static final int REGISTER_INDEX_BITS = 14;

  static final int REGISTERS = 1 << REGISTER_INDEX_BITS;

  /** The maximum number of zeros in the remaining hash bits. */
  static final int MAX_ZEROS = 64 - REGISTER_INDEX_BITS;

  static final int HEADER_BYTES = 16;
  private static final int DENSE_BYTES = HEADER_BYTES + DenseRegisters.BYTES;
  private static final byte[] MAGIC = {'H', 'Y', 'L', 'L'};
  private static final int ENCODING = 4;
  private static final int CACHED = 8;
  private static final int DENSE = 0;
  private static final int SPARSE = 1;

  private static final CommandError NOT_A_HYPERLOGLOG =
      new CommandError("WRONGTYPE Key is not a valid HyperLogLog string value.");
  private static final CommandError CORRUPT =
      new CommandError("INVALIDOBJ Corrupted HLL object detected");

  private byte[] bytes;
  private int offset;
  private int length;

  private HyperLogLog(byte[] bytes, int offset, int length) {
    this.bytes = bytes;
    this.offset = offset;
    this.length = length;
  }

  static HyperLogLog empty() {
    byte[] bytes = Arrays.copyOf(MAGIC, HEADER_BYTES + 2);
    bytes[ENCODING] = SPARSE;
    bytes[HEADER_BYTES] = 0x7f;
    bytes[HEADER_BYTES + 1] = (byte) 0xff;
    return new HyperLogLog(bytes, 0, bytes.length);
  }

  /**
   * Wraps the HyperLogLog in a string. Changes are made in place while they fit.
   *
   * @throws CommandError if the string has no valid header
   */
  static HyperLogLog in(StringBytes string) {
    byte[] array = string.array();
    int at = string.offset();
    int length = string.length();
    if (length < HEADER_BYTES
        || !Arrays.equals(array, at, at + MAGIC.length, MAGIC, 0, MAGIC.length)
        || (array[at + ENCODING] & 0xff) > SPARSE
        || array[at + ENCODING] == DENSE && length != DENSE_BYTES) {
      throw NOT_A_HYPERLOGLOG;
    }
    return new HyperLogLog(array, at, length);
  }

  HyperLogLog copy() {
    return new HyperLogLog(Arrays.copyOfRange(bytes, offset, offset + length), 0, length);
  }

  byte[] bytes() {
    return bytes;
  }

  int length() {
    return length;
  }

  boolean isDense() {
    return bytes[offset + ENCODING] == DENSE;
  }

  /** The cached estimate; negative if it is out of date. */
  long cached() {
    long cached = 0;
    for (int i = Long.BYTES - 1; i >= 0; i--) {
      cached = cached << 8 | bytes[offset + CACHED + i] & 0xff;
    }
    return cached;
  }

  /** Caches an estimate, which stays valid until the next change. */
  void cache(long estimate) {
    for (int i = 0; i < Long.BYTES; i++) {
      bytes[offset + CACHED + i] = (byte) (estimate >>> 8 * i);
    }
  }

  /** Marks the cached estimate as stale. */
  void invalidate() {
    bytes[offset + CACHED + Long.BYTES - 1] |= (byte) 0x80;
  }

  /**
   * Adds an element.
   *
   * @param sparseMaxBytes beyond that length the registers become dense
   * @return whether a register changed
   * @throws CommandError if the registers are damaged
   */
  boolean add(byte[] element, int from, int count, long sparseMaxBytes) {
    long hash = ElementHash.of(element, from, count);
    return raise(ElementHash.register(hash), ElementHash.value(hash), sparseMaxBytes);
  }

  /** Raises a register to a value; returns whether it was lower. Otherwise as {@link #add}. */
  boolean raise(int register, int value, long sparseMaxBytes) {
    if (!isDense()) {
      SparseRegisters sparse = new SparseRegisters(bytes, offset + HEADER_BYTES, offset + length);
      switch (sparse.raise(register, value, sparseMaxBytes - HEADER_BYTES)) {
        case NO -> {
          return false;
        }
        case YES -> {
          bytes = sparse.bytes();
          length = sparse.end() - offset;
          return true;
        }
        case CORRUPT -> throw CORRUPT;
        case NOT_POSSIBLE -> makeDense();
      }
    }
    return DenseRegisters.raise(bytes, offset + HEADER_BYTES, register, value);
  }

  /** Converts to the dense encoding, in a new array. */
  void makeDense() {
    if (isDense()) {
      return;
    }
    byte[] dense = new byte[DENSE_BYTES];
    System.arraycopy(bytes, offset, dense, 0, HEADER_BYTES);
    dense[ENCODING] = DENSE;
    visit((first, count, value) -> {
      for (int i = first; value > 0 && i < first + count; i++) {
        DenseRegisters.set(dense, HEADER_BYTES, i, value);
      }
    });
    bytes = dense;
    offset = 0;
    length = DENSE_BYTES;
  }

  /** Merges this HyperLogLog into {@code registers}, keeping the maximum of each. */
  void mergeInto(byte[] registers) {
    if (isDense()) {
      DenseRegisters.raise(registers, bytes, offset + HEADER_BYTES);
      return;
    }
    visit((first, count, value) -> {
      for (int i = first; value > 0 && i < first + count; i++) {
        registers[i] = (byte) Math.max(registers[i], value);
      }
    });
  }

  /** Estimates the cardinality, ignoring the cached value. */
  long estimate() {
    int[] registersOfValue = new int[64];
    if (isDense()) {
      DenseRegisters.count(bytes, offset + HEADER_BYTES, registersOfValue);
    } else {
      visit((first, count, value) -> registersOfValue[value] += count);
    }
    return Cardinality.estimate(registersOfValue);
  }

  /** The estimate for registers that were {@linkplain #mergeInto merged}. */
  static long estimate(byte[] registers) {
    int[] registersOfValue = new int[64];
    for (byte register : registers) {
      registersOfValue[register]++;
    }
    return Cardinality.estimate(registersOfValue);
  }

  /** Returns a register's value. Requires the dense encoding. */
  int register(int index) {
    return DenseRegisters.get(bytes, offset + HEADER_BYTES, index);
  }

  /**
   * Formats the sparse runs: {@code z:length} or {@code Z:length} for zeros, otherwise {@code
   * v:value,length}.
   */
  String runs() {
    StringBuilder text = new StringBuilder();
    for (int at = offset + HEADER_BYTES; at < offset + length; ) {
      int run = bytes[at];
      text.append(text.isEmpty() ? "" : " ");
      int registers = SparseRegisters.length(bytes, at, offset + length);
      if (SparseRegisters.isValue(run)) {
        text.append("v:").append(SparseRegisters.value(run)).append(',').append(registers);
      } else {
        text.append(SparseRegisters.isLongZeros(run) ? "Z:" : "z:").append(registers);
      }
      at += SparseRegisters.isLongZeros(run) ? 2 : 1;
    }
    return text.toString();
  }

  private void visit(SparseRegisters.RunVisitor visitor) {
    if (!SparseRegisters.visit(bytes, offset + HEADER_BYTES, offset + length, visitor)) {
      throw CORRUPT;
    }
  }
}
