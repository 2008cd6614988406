package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;
import java.util.Arrays;

/** Holds the off-heap arguments of a {@link CommandBatch}, indexed like all its arguments. */
final class PagedArguments {
  private static final PagedBytes[] NONE = {};
  private PagedBytes[] values = NONE;

  /** The size of the completely received arguments. */
  long bytes;

  /** The argument being received, or null. */
  PagedBytes arriving;

  /** The announced size of the incomplete command's arguments. */
  long partialBytes;

  /** Whether those arguments must move into the array when their command is complete. */
  boolean needsInlining;

  /** Returns null if the argument is in the array. */
  PagedBytes get(int argument) {
    return bytes > 0 && argument < values.length ? values[argument] : null;
  }

  void begin(int length, boolean isShared) {
    needsInlining = !isShared;
    partialBytes += length;
    arriving = PagedBytes.expecting(length);
  }

  void end(int argument) {
    put(argument, arriving);
    arriving = null;
  }

  private void put(int argument, PagedBytes value) {
    if (argument >= values.length) {
      values = Arrays.copyOf(values, 2 * argument + 1);
    }
    values[argument] = value;
    bytes += value.length();
  }

  PagedBytes remove(int argument) {
    PagedBytes value = values[argument];
    values[argument] = null;
    bytes -= value.length();
    return value;
  }

  /** Releases the arguments from this index on, which must include the incomplete command. */
  void releaseFrom(int first) {
    partialBytes = 0;
    needsInlining = false;
    if (arriving != null) {
      arriving.release();
      arriving = null;
    }
    for (int i = first; bytes > 0 && i < values.length; i++) {
      if (values[i] != null) {
        remove(i).release();
      }
    }
  }

  /** Moves the incomplete command, which starts at this index, to an empty batch. */
  void movePartialTo(int first, PagedArguments next) {
    for (int i = first; bytes > 0 && i < values.length; i++) {
      if (values[i] != null) {
        next.put(i - first, remove(i));
      }
    }
    next.arriving = arriving;
    next.partialBytes = partialBytes;
    next.needsInlining = needsInlining;
    arriving = null;
    releaseFrom(first);
  }

  /**
   * Inserts the last command's arguments into the array where they were sent, and adjusts the
   * offsets.
   */
  void inline(byte[] array, int limit, int[] offsets, int argumentCount) {
    int shift = (int) partialBytes;
    int end = limit;
    for (int i = argumentCount - 1; shift > 0; i--) {
      if (get(i) != null) {
        System.arraycopy(array, offsets[i], array, offsets[i] + shift, end - offsets[i]);
        end = offsets[i];
        PagedBytes value = remove(i);
        shift -= value.length();
        value.copyTo(0, array, end + shift, value.length());
        value.release();
      }
      offsets[i] += shift;
    }
    needsInlining = false;
  }
}
