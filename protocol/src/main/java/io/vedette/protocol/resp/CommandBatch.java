package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;

/**
 * Holds the complete commands from one socket read, as views into a single byte array.
 *
 * <p>Argument {@code j} of command {@code i} starts at {@link #offset(int, int)} and has {@link
 * #length(int, int)} bytes; argument 0 is the command name. The bytes are valid until the batch is
 * {@linkplain #clear cleared}, so code that keeps a key or value must copy it. Reusable, and
 * confined to one thread at a time.
 *
 * <p>If the batch {@linkplain #enableLargeValues shares large values}, a large value that its
 * command stores unchanged is received off-heap instead of into the array. {@link #pages} then
 * returns the value, and {@link #offset} is the position where it would have started. Any other
 * large argument is also received off-heap, and moves into the array when its command is complete.
 */
public final class CommandBatch {
  /** The free space that the array can lose before the memory for a command is checked again. */
  private static final int NEARLY_FULL_BYTES = 2 << 20;

  private static final int MAX_WAITING_SPARE_BYTES = 64 * 1024;

  /** A large command is admitted by its size, so it must not run in an array of twice that size. */
  private static final int MAX_SPARE_BYTES = 4 << 20;

  private static final int INITIAL_BYTES = 1024;
  private static final int INITIAL_ARGUMENTS = 16;
  private static final int INITIAL_COMMANDS = 4;

  byte[] bytes = new byte[INITIAL_BYTES];

  /** End of the received bytes in {@link #bytes}. */
  int limit;

  /** The offset at which parsing resumes. */
  int position;

  private int[] offsets = new int[INITIAL_ARGUMENTS];
  private int[] lengths = new int[INITIAL_ARGUMENTS];
  private int argumentTotal;

  /** The index of the first argument of the incomplete command. */
  private int partialFirst;

  private int[] firstArgument = new int[INITIAL_COMMANDS];
  private int[] rawStart = new int[INITIAL_COMMANDS];
  private int[] rawEnd = new int[INITIAL_COMMANDS];
  private int count;

  /** The start of the command being received, and the number of arguments it still lacks. */
  int commandStart;

  int argumentsMissing;

  /** The declared length of the argument being received; -1 until its length line is parsed. */
  int bulkLength = -1;

  private final PagedArguments paged = new PagedArguments();
  private boolean allowsLargeValues;

  /** Whether the parser skips the rest of the incomplete command. */
  boolean isDiscarding;

  /** The indexes of the discarded commands; null if there are none. */
  private BitSet discarded;

  /** Parses valid RESP commands without copying them. */
  public static CommandBatch wrap(byte[] commands) {
    return wrap(commands, commands.length, 0, 0);
  }

  /**
   * Parses the valid RESP commands at the start of an array without copying them. The index is
   * sized for so many commands and arguments.
   */
  public static CommandBatch wrap(byte[] commands, int length, int count, int arguments) {
    CommandBatch batch = new CommandBatch();
    if (arguments > INITIAL_ARGUMENTS) {
      batch.offsets = new int[arguments];
      batch.lengths = new int[arguments];
      batch.firstArgument = new int[count];
      batch.rawStart = new int[count];
      batch.rawEnd = new int[count];
    }
    batch.bytes = commands;
    batch.limit = length;
    try {
      new RequestParser().parse(batch, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new IllegalArgumentException(e.getMessage(), e);
    }
    return batch;
  }

  /** Enables receiving large values off-heap, for commands that are known to support it. */
  public CommandBatch enableLargeValues() {
    allowsLargeValues = true;
    return this;
  }

  /** Returns the number of complete commands. */
  public int size() {
    return count;
  }

  /** Returns the array that all offsets refer to. Appending input may replace it. */
  public byte[] bytes() {
    return bytes;
  }

  /** Returns the number of arguments of a command, including its name; at least 1. */
  public int argumentCount(int command) {
    return endArgument(command) - firstArgument[command];
  }

  public int offset(int command, int argument) {
    return offsets[firstArgument[command] + argument];
  }

  public int length(int command, int argument) {
    return lengths[firstArgument[command] + argument];
  }

  /** Returns whether any argument is stored off-heap. */
  public boolean hasPages() {
    return paged.bytes > 0;
  }

  /** Returns the off-heap value of an argument, or null if the argument is in the array. */
  public PagedBytes pages(int command, int argument) {
    return paged.get(firstArgument[command] + argument);
  }

  /** Returns the index of a command's first off-heap argument, or 0 if it has none. */
  public int largeArgument(int command) {
    if (paged.bytes > 0) {
      for (int i = 1; i < argumentCount(command); i++) {
        if (pages(command, i) != null) {
          return i;
        }
      }
    }
    return 0;
  }

  /** Returns a copy of an argument, truncated to {@code maximum} bytes. */
  public byte[] copy(int command, int argument, int maximum) {
    int length = Math.min(maximum, length(command, argument));
    byte[] copy = new byte[length];
    PagedBytes value = pages(command, argument);
    if (value == null) {
      System.arraycopy(bytes, offset(command, argument), copy, 0, length);
    } else {
      value.copyTo(0, copy, 0, length);
    }
    return copy;
  }

  /** Returns the start of a command's raw bytes, as received from the socket. */
  public int rawStart(int command) {
    return rawStart[command];
  }

  /** Returns the end (exclusive) of a command's raw bytes; equal to the start if it is inline. */
  public int rawEnd(int command) {
    return rawEnd[command];
  }

  /** Returns about how many bytes of this batch a command takes, also if it is inline. */
  public int commandBytes(int command) {
    int bytes = rawEnd[command] - rawStart[command];
    int last = argumentCount(command) - 1;
    return bytes > 0 ? bytes : offset(command, last) + length(command, last) - offset(command, 0);
  }

  /** Returns the size of a command as it was sent, with its large value; 0 if it is inline. */
  public long wireBytes(int command) {
    int large = largeArgument(command);
    return rawEnd[command] - rawStart[command] + (large == 0 ? 0L : length(command, large));
  }

  /** Makes room for {@code more} bytes and returns the array into which the caller copies them. */
  public byte[] reserve(int more) {
    if (bytes.length - limit < more) {
      bytes = Arrays.copyOf(bytes, capacityFor(limit + more));
    }
    return bytes;
  }

  private int capacityFor(int needed) {
    int doubled = bytes.length << 1;
    return Math.max(needed, doubled > 0 ? doubled : Integer.MAX_VALUE - 8);
  }

  /** Returns the offset at which to write {@link #reserve reserved} bytes. */
  public int writeIndex() {
    return limit;
  }

  /** Records that {@code n} bytes were written at {@link #writeIndex}. */
  public void advanceWriteIndex(int n) {
    limit += n;
  }

  /** Appends a copy of the given bytes, filling the {@link #incomplete} value first. */
  public void append(byte[] source, int offset, int length) {
    int ofValue = paged.arriving == null ? 0 : Math.min(length, paged.arriving.missing());
    if (ofValue > 0) {
      paged.arriving.fill(source, offset, ofValue);
    }
    int rest = length - ofValue;
    System.arraycopy(source, offset + ofValue, reserve(rest), limit, rest);
    limit += rest;
  }

  /** Copies an off-heap value to the end of the array, as if it had been received there. */
  private void append(PagedBytes value) {
    value.copyTo(0, reserve(value.length()), limit, value.length());
    limit += value.length();
  }

  /** Returns the number of bytes in the array, whether their commands have been executed or not. */
  public int bufferedBytes() {
    return limit;
  }

  /** Returns {@link #bufferedBytes} plus the size of the large values, complete or not. */
  public long receivedBytes() {
    return limit + paged.bytes + (paged.arriving == null ? 0 : paged.arriving.memoryBytes());
  }

  /** Returns the allocated memory in excess of the buffered bytes. */
  public int spareBytes() {
    return heldBytes() - limit;
  }

  /** Returns the total length of the fully received arguments of the incomplete command. */
  public long partialArgumentBytes() {
    long sum = 0;
    for (int i = partialFirst; i < argumentTotal; i++) {
      sum += lengths[i];
    }
    return sum;
  }

  /** Returns whether bytes of an incomplete command follow the last complete one. */
  public boolean hasPartial() {
    return limit > commandStart || isDiscarding;
  }

  /**
   * Returns the size of the incomplete command and its index, to the end of its current argument.
   */
  public long announcedBytes() {
    return announcedWireBytes() + 2L * Integer.BYTES * partialArguments();
  }

  /** Returns {@link #announcedBytes} without the index. */
  public long announcedWireBytes() {
    return limit - commandStart + paged.partialBytes;
  }

  /** Returns the part of {@link #announcedBytes} that has not arrived. */
  public int missingBytes() {
    return paged.arriving == null ? 0 : paged.arriving.missing();
  }

  /** Returns the offset of an argument of the incomplete command. */
  public int partialOffset(int argument) {
    return offsets[partialFirst + argument];
  }

  /** Returns its length; -1 if it has not arrived or is off-heap. */
  public int partialLength(int argument) {
    int index = partialFirst + argument;
    return index < argumentTotal && paged.get(index) == null ? lengths[index] : -1;
  }

  /** Returns the size of the complete commands. */
  public long completeBytes() {
    return commandStart
        + paged.bytes
        - paged.partialBytes
        + (paged.arriving == null ? 0 : paged.arriving.length());
  }

  /** Like {@link #announcedBytes}, but without a value that stays off-heap. */
  public long announcedHeapBytes() {
    return announcedBytes() - (paged.needsInlining ? 0 : paged.partialBytes);
  }

  /** Returns the part of {@link #announcedHeapBytes} that has arrived in off-heap pages. */
  public long pagedHeapBytes() {
    long missingBytes = paged.arriving == null ? 0 : paged.arriving.missing();
    return paged.needsInlining ? paged.partialBytes - missingBytes : 0;
  }

  /** Returns the size to which the array grows if it is nearly full; otherwise 0. */
  public long nextArrayBytes() {
    return bytes.length - limit < NEARLY_FULL_BYTES ? 2L * bytes.length : 0;
  }

  /**
   * Frees the incomplete command, and has the parser skip its rest. It completes with an empty
   * name.
   */
  public void discardPartial() {
    if (argumentsMissing > 0) {
      bulkLength = paged.arriving == null ? bulkLength : paged.arriving.missing();
      paged.releaseFrom(partialFirst);
      argumentTotal = partialFirst;
      isDiscarding = true;
      dropParsed();
    }
  }

  /** Whether a command was {@linkplain #discardPartial discarded}. */
  public boolean isDiscarded(int command) {
    return discarded != null && discarded.get(command);
  }

  /** Removes the parsed bytes of a discarded command. */
  void dropParsed() {
    System.arraycopy(bytes, position, bytes, commandStart, limit - position);
    limit -= position - commandStart;
    position = commandStart;
  }

  void completeDiscarded() {
    isDiscarding = false;
    discarded = discarded == null ? new BitSet() : discarded;
    discarded.set(count);
    addArgument(position, 0);
    completeCommand(true);
  }

  // ---- large values

  /** Returns the large value that still lacks bytes, or null. */
  public PagedBytes incomplete() {
    return paged.arriving == null || paged.arriving.isComplete() ? null : paged.arriving;
  }

  /**
   * Handles a read into the {@link #incomplete} value: moves any bytes past its end to the array.
   */
  public void onLargeValueBytes() {
    int more = paged.arriving.surplus();
    if (more > 0) {
      paged.arriving.copyTo(paged.arriving.length(), reserve(more), limit, more);
      limit += more;
    }
  }

  /** Passes the input between two array offsets to the visitor, including its large values. */
  public void visit(int from, int to, ReplyVisitor visitor) {
    int shown = from;
    for (int i = 0; paged.bytes > 0 && i < argumentTotal; i++) {
      if (paged.get(i) != null && offsets[i] > from && offsets[i] < to) {
        visitor.bytes(bytes, shown, offsets[i] - shown);
        visitor.pages(paged.get(i), 0, lengths[i]);
        shown = offsets[i];
      }
    }
    visitor.bytes(bytes, shown, to - shown);
  }

  /**
   * Moves a command's large values into the array, for callers that cannot handle off-heap
   * arguments, such as when the command has been renamed.
   */
  public void inlineLargeValues(int command) {
    for (int i = firstArgument[command]; i < endArgument(command); i++) {
      PagedBytes value = paged.get(i);
      if (value != null) {
        offsets[i] = limit;
        append(value);
        paged.remove(i).release();
        rawEnd[command] = rawStart[command];
      }
    }
  }

  /** Takes over a reference to the complete value in place of the {@link #incomplete} one. */
  void replaceIncomplete(PagedBytes value) {
    paged.arriving.release();
    paged.arriving = value;
  }

  boolean isReceivingLong() {
    return paged.arriving != null;
  }

  /** Starts receiving the next argument off-heap, if this batch supports that. */
  void beginLargeValue() {
    int argument = partialArguments();
    boolean isShared =
        argument > 0
            && !paged.needsInlining
            && LargeArguments.mayBeShared(
                bytes, offsets[partialFirst], lengths[partialFirst], argument);
    if (!allowsLargeValues || isDiscarding || !isShared && limit - position >= bulkLength) {
      return;
    }
    paged.begin(bulkLength, isShared);
    int there = Math.min(limit - position, bulkLength);
    paged.arriving.fill(bytes, position, there);
    limit -= there;
    System.arraycopy(bytes, position + there, bytes, position, limit - position);
  }

  /** Adds the large value as an argument if it and its trailing CRLF have been received. */
  boolean endLargeValue() {
    if (!paged.arriving.isComplete() || limit - position < 2) {
      return false;
    }
    addArgument(position, bulkLength);
    paged.end(argumentTotal - 1);
    position += 2;
    return true;
  }

  private void inlinePartial() {
    int shift = Math.toIntExact(paged.partialBytes);
    if (bytes.length - limit < shift) {
      bytes = Arrays.copyOf(bytes, Math.addExact(limit, shift));
    }
    paged.inline(bytes, limit, offsets, argumentTotal);
    limit += shift;
    position += shift;
  }

  /** Appends a copy of a command from another batch. This batch must have no incomplete command. */
  public void addCopyOf(CommandBatch source, int command) {
    int from = source.firstArgument[command];
    int to = source.endArgument(command);
    for (int i = from; i < to; i++) {
      int at = limit;
      append(source.bytes, source.offsets[i], source.lengths[i]);
      addArgument(at, source.lengths[i]);
    }
    position = limit;
    completeCommand(true);
  }

  /** Appends a command with these arguments. This batch must have no incomplete command. */
  public void addCommand(List<byte[]> arguments) {
    arguments.forEach(this::add);
    complete();
  }

  /**
   * Drops the first arguments of a command, so that the next argument becomes its name. Earlier
   * commands must have been executed, because they can no longer be read.
   */
  public void dropFirst(int command, int arguments) {
    firstArgument[command] += arguments;
  }

  /** Appends an argument to the command being built. Call {@link #complete} after the last one. */
  public void add(byte[] argument) {
    int at = limit;
    append(argument, 0, argument.length);
    addArgument(at, argument.length);
  }

  /** Appends a number as a decimal argument to the command being built. */
  public void add(long number) {
    int at = limit;
    int length = Decimal.length(number);
    Decimal.write(number, reserve(length), at);
    limit += length;
    addArgument(at, length);
  }

  /** Completes the command whose arguments were {@linkplain #add added}. */
  public void complete() {
    position = limit;
    completeCommand(true);
  }

  /** Moves the trailing incomplete command, with the parser state, into an empty batch. */
  public void movePartialTo(CommandBatch next) {
    int shift = commandStart;
    next.append(bytes, shift, limit - shift);
    next.position = position - shift;
    next.commandStart = 0;
    next.argumentsMissing = argumentsMissing;
    next.bulkLength = bulkLength;
    for (int i = partialFirst; i < argumentTotal; i++) {
      next.addArgument(offsets[i] - shift, lengths[i]);
    }
    next.allowsLargeValues |= allowsLargeValues;
    paged.movePartialTo(partialFirst, next.paged);
    next.isDiscarding = isDiscarding;
    isDiscarding = false;
    argumentTotal = partialFirst;
    limit = commandStart;
    position = commandStart;
    argumentsMissing = 0;
    bulkLength = -1;
  }

  /** Empties the batch, and shrinks its arrays if they take more than {@code keepBytes}. */
  public void clear(int keepBytes) {
    paged.releaseFrom(0);
    isDiscarding = false;
    discarded = null;
    limit = 0;
    position = 0;
    argumentTotal = 0;
    partialFirst = 0;
    count = 0;
    commandStart = 0;
    argumentsMissing = 0;
    bulkLength = -1;
    if (heldBytes() > keepBytes) {
      bytes = new byte[INITIAL_BYTES];
      offsets = new int[INITIAL_ARGUMENTS];
      lengths = new int[INITIAL_ARGUMENTS];
      firstArgument = new int[INITIAL_COMMANDS];
      rawStart = new int[INITIAL_COMMANDS];
      rawEnd = new int[INITIAL_COMMANDS];
    }
  }

  /** Frees most unused capacity. For a pooled batch that has to wait with little input. */
  public void trim() {
    if (bytes.length - limit > Math.max(3L * limit, MAX_WAITING_SPARE_BYTES)) {
      bytes = Arrays.copyOf(bytes, Math.max(limit, INITIAL_BYTES));
    }
  }

  /** Returns the size of a full index of so many commands and arguments. */
  public static long indexBytes(int count, int arguments) {
    return Integer.BYTES * (3L * count + 2L * arguments);
  }

  /** Returns the size to which the index of the incomplete command may have doubled. */
  public long partialIndexBytes() {
    return 2 * indexBytes(0, partialArguments());
  }

  /** Returns the memory allocated for the bytes and the argument index, used or not. */
  public int heldBytes() {
    return (int) Math.min(Integer.MAX_VALUE, bytes.length + 8L * offsets.length);
  }

  void addArgument(int offset, int length) {
    if (argumentTotal == offsets.length) {
      offsets = Arrays.copyOf(offsets, argumentTotal * 2);
      lengths = Arrays.copyOf(lengths, argumentTotal * 2);
    }
    offsets[argumentTotal] = offset;
    lengths[argumentTotal++] = length;
  }

  /** Returns the number of arguments received so far for the incomplete command. */
  int partialArguments() {
    return argumentTotal - partialFirst;
  }

  /** Completes the command that ends at {@link #position}. */
  void completeCommand(boolean inline) {
    if (paged.needsInlining) {
      inlinePartial();
    }
    if (position - commandStart > MAX_SPARE_BYTES && bytes.length - limit > MAX_SPARE_BYTES) {
      bytes = Arrays.copyOf(bytes, limit);
    }
    paged.partialBytes = 0;
    if (count == firstArgument.length) {
      firstArgument = Arrays.copyOf(firstArgument, count * 2);
      rawStart = Arrays.copyOf(rawStart, count * 2);
      rawEnd = Arrays.copyOf(rawEnd, count * 2);
    }
    firstArgument[count] = partialFirst;
    rawStart[count] = commandStart;
    rawEnd[count] = inline ? commandStart : position;
    count++;
    partialFirst = argumentTotal;
    commandStart = position;
  }

  private int endArgument(int command) {
    return command + 1 < count ? firstArgument[command + 1] : partialFirst;
  }
}
