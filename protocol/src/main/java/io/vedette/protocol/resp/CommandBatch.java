package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;
import java.util.Arrays;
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
 * returns the value, and {@link #offset} is the position where it would have started.
 */
public final class CommandBatch {
  private static final int INITIAL_BYTES = 1024;
  private static final int INITIAL_ARGUMENTS = 16;
  private static final int INITIAL_COMMANDS = 4;

  byte[] bytes = new byte[INITIAL_BYTES];

  /** End of the received bytes in {@link #bytes}. */
  int limit;

  /** Where parsing goes on. */
  int position;

  private int[] offsets = new int[INITIAL_ARGUMENTS];
  private int[] lengths = new int[INITIAL_ARGUMENTS];
  private int argumentTotal;

  /** First argument of the incomplete command. */
  private int partialFirst;

  private int[] firstArgument = new int[INITIAL_COMMANDS];
  private int[] rawStart = new int[INITIAL_COMMANDS];
  private int[] rawEnd = new int[INITIAL_COMMANDS];
  private int count;

  /** Start of the command being received, and how many of its arguments are still to come. */
  int commandStart;

  int argumentsMissing;

  /** Announced length of the argument being received; -1 before its length line. */
  int bulkLength = -1;

  /** Long values by the numbers of their arguments; null until the first one. */
  private PagedBytes[] pages;

  private long pagedBytes;
  private boolean sharesLong;

  /** The long value being received, or null. */
  private PagedBytes arriving;

  /** Has long values received outside of the heap, where a command is known to take them so. */
  public CommandBatch enableLargeValues() {
    sharesLong = true;
    return this;
  }

  /** Number of complete commands. */
  public int size() {
    return count;
  }

  /** The array that all offsets refer to; it changes when input is appended. */
  public byte[] bytes() {
    return bytes;
  }

  /** Number of arguments of a command, its name included; at least 1. */
  public int argumentCount(int command) {
    return endArgument(command) - firstArgument[command];
  }

  public int offset(int command, int argument) {
    return offsets[firstArgument[command] + argument];
  }

  public int length(int command, int argument) {
    return lengths[firstArgument[command] + argument];
  }

  /** Whether any argument is a long value beside the bytes. */
  public boolean hasPages() {
    return pagedBytes > 0;
  }

  /** The long value that an argument is, or null if it lies among the bytes. */
  public PagedBytes pages(int command, int argument) {
    return pagedBytes == 0 ? null : pages(firstArgument[command] + argument);
  }

  private PagedBytes pages(int argument) {
    return argument < pages.length ? pages[argument] : null;
  }

  /** Number of the first argument of a command that is a long value beside the bytes; else 0. */
  public int largeArgument(int command) {
    if (pagedBytes > 0) {
      for (int i = 1; i < argumentCount(command); i++) {
        if (pages(command, i) != null) {
          return i;
        }
      }
    }
    return 0;
  }

  /** A copy of an argument, or of its first bytes if it has more than the given. */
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

  /** Where the bytes of a command start as they came from the socket. */
  public int rawStart(int command) {
    return rawStart[command];
  }

  /** End (exclusive) of the bytes of a command; equal to the start for an inline command. */
  public int rawEnd(int command) {
    return rawEnd[command];
  }

  /** Appends received bytes; the caller copies them in through the returned array. */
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

  /** Where {@link #reserve reserved} bytes go. */
  public int writeIndex() {
    return limit;
  }

  /** Says that {@code n} bytes were put at {@link #writeIndex}. */
  public void advanceWriteIndex(int n) {
    limit += n;
  }

  /** Appends a copy of the given bytes; those of the {@link #incomplete} value go there. */
  public void append(byte[] source, int offset, int length) {
    int ofValue = arriving == null ? 0 : Math.min(length, arriving.missing());
    if (ofValue > 0) {
      arriving.fill(source, offset, ofValue);
    }
    int rest = length - ofValue;
    System.arraycopy(source, offset + ofValue, reserve(rest), limit, rest);
    limit += rest;
  }

  /** Appends a copy of a long value as if it had come among the bytes. */
  public void append(PagedBytes value) {
    value.copyTo(0, reserve(value.length()), limit, value.length());
    limit += value.length();
  }

  /** Bytes that are held, executed or not. */
  public int bufferedBytes() {
    return limit;
  }

  /** The same with long values, whole or not. */
  public long receivedBytes() {
    return limit + pagedBytes + (arriving == null ? 0 : arriving.memoryBytes());
  }

  /** Memory that is held for more bytes than there are. */
  public int spareBytes() {
    return heldBytes() - limit;
  }

  /** Bytes of those arguments of the incomplete command that are here whole. */
  public long partialArgumentBytes() {
    long sum = 0;
    for (int i = partialFirst; i < argumentTotal; i++) {
      sum += lengths[i];
    }
    return sum;
  }

  /** Whether bytes of an incomplete command follow the last complete one. */
  public boolean hasPartial() {
    return limit > commandStart;
  }

  // ---- long values

  /** The long value of which more bytes are to come, or null. */
  public PagedBytes incomplete() {
    return arriving == null || arriving.isComplete() ? null : arriving;
  }

  /** More bytes of the {@link #incomplete} value are there, and perhaps some behind it. */
  public void onLargeValueBytes() {
    int more = arriving.surplus();
    if (more > 0) {
      arriving.copyTo(arriving.length(), reserve(more), limit, more);
      limit += more;
    }
  }

  /** Shows what came between two places of the bytes, the long values there included. */
  public void visit(int from, int to, ReplyVisitor visitor) {
    int shown = from;
    for (int i = 0; pagedBytes > 0 && i < pages.length; i++) {
      if (pages[i] != null && offsets[i] > from && offsets[i] < to) {
        visitor.bytes(bytes, shown, offsets[i] - shown);
        visitor.pages(pages[i], 0, pages[i].length());
        shown = offsets[i];
      }
    }
    visitor.bytes(bytes, shown, to - shown);
  }

  /** Puts the long values of a command among the bytes, for one that is not what its name says. */
  public void inlineLargeValues(int command) {
    for (int i = firstArgument[command]; i < endArgument(command); i++) {
      PagedBytes value = pages(i);
      if (value != null) {
        offsets[i] = limit;
        append(value);
        pagedBytes -= value.length();
        pages[i] = null;
        value.release();
        rawEnd[command] = rawStart[command];
      }
    }
  }

  boolean isReceivingLong() {
    return arriving != null;
  }

  /** Has the value that begins received outside of the heap, if its command takes it so. */
  void beginLargeValue() {
    int argument = partialArguments();
    if (!sharesLong
        || argument == 0
        || !LargeArguments.mayBeShared(
            bytes, offsets[partialFirst], lengths[partialFirst], argument)) {
      return;
    }
    arriving = PagedBytes.expecting(bulkLength);
    int there = Math.min(limit - position, bulkLength);
    arriving.fill(bytes, position, there);
    limit -= there;
    System.arraycopy(bytes, position + there, bytes, position, limit - position);
  }

  /** Adds the long value as an argument, if it is complete and its line has ended. */
  boolean endLargeValue() {
    if (!arriving.isComplete() || limit - position < 2) {
      return false;
    }
    addArgument(position, bulkLength);
    addPages(arriving);
    arriving = null;
    position += 2;
    return true;
  }

  private void addPages(PagedBytes value) {
    if (pages == null || pages.length < argumentTotal) {
      pages = pages == null ? new PagedBytes[offsets.length] : Arrays.copyOf(pages, offsets.length);
    }
    pages[argumentTotal - 1] = value;
    pagedBytes += value.length();
  }

  private void forgetLong() {
    if (arriving != null) {
      arriving.release();
      arriving = null;
    }
    for (int i = 0; pagedBytes > 0; i++) {
      if (pages[i] != null) {
        pagedBytes -= pages[i].length();
        pages[i].release();
        pages[i] = null;
      }
    }
  }

  /** Appends a copy of one command of another batch; this batch must not hold an incomplete one. */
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

  /** Appends a command of these arguments; this batch must not hold an incomplete one. */
  public void addCommand(List<byte[]> arguments) {
    arguments.forEach(this::add);
    complete();
  }

  /**
   * Forgets the first arguments of a command, whose name is then the one behind them. The commands
   * before it must have been executed: they are not to be read any more.
   */
  public void dropFirst(int command, int arguments) {
    firstArgument[command] += arguments;
  }

  /** Appends one more argument of a command that {@link #complete} ends. */
  public void add(byte[] argument) {
    int at = limit;
    append(argument, 0, argument.length);
    addArgument(at, argument.length);
  }

  /** The same of a number in decimal. */
  public void add(long number) {
    int at = limit;
    int length = Decimal.length(number);
    Decimal.write(number, reserve(length), at);
    limit += length;
    addArgument(at, length);
  }

  /** Ends the command whose arguments were {@linkplain #add added}. */
  public void complete() {
    position = limit;
    completeCommand(true);
  }

  /** Moves the incomplete command at the end into an empty batch, with the parser's place in it. */
  public void movePartialTo(CommandBatch next) {
    int shift = commandStart;
    next.append(bytes, shift, limit - shift);
    next.position = position - shift;
    next.commandStart = 0;
    next.argumentsMissing = argumentsMissing;
    next.bulkLength = bulkLength;
    for (int i = partialFirst; i < argumentTotal; i++) {
      next.addArgument(offsets[i] - shift, lengths[i]);
      if (pagedBytes > 0 && pages(i) != null) {
        next.addPages(pages[i]);
        pagedBytes -= pages[i].length();
        pages[i] = null;
      }
    }
    next.sharesLong |= sharesLong;
    next.arriving = arriving;
    arriving = null;
    argumentTotal = partialFirst;
    limit = commandStart;
    position = commandStart;
    argumentsMissing = 0;
    bulkLength = -1;
  }

  /** Forgets everything; keeps no more memory than the given. */
  public void clear(int keepBytes) {
    forgetLong();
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
    }
  }

  /** Memory of the bytes and the places of arguments, used or not. */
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

  /** Arguments of the incomplete command so far. */
  int partialArguments() {
    return argumentTotal - partialFirst;
  }

  /** Completes the command that ends at {@link #position}. */
  void completeCommand(boolean inline) {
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
