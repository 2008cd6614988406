package io.vedette.backup.archive.catalog;

import java.util.List;

/**
 * Finds the command boundaries, writes and flushes in a replication stream. It keeps only the
 * command name, so its memory does not depend on the size of values.
 */
public final class StreamScanner {
  /** Receives each FLUSHALL and FLUSHDB with the offset after it. */
  public interface FlushListener {
    void onFlush(String command, long endOffset);
  }

  /** Longer than the names of interest, so that a truncated name matches none of them. */
  private static final int MAX_NAME_CHARS = 9;

  private static final List<String> FLUSHES = List.of("FLUSHALL", "FLUSHDB");

  private final FlushListener listener;
  private final StringBuilder name = new StringBuilder();
  private long offset;
  private long commandEnd;
  private long writeEnd;
  private long number;
  private long argumentsLeft;

  /** The rest of the current argument, including its CRLF; 0 within a header line. */
  private long bytesLeft;

  private boolean isName;

  /** Starts at a command boundary. Any earlier byte counts as a write. */
  public StreamScanner(long offset, FlushListener listener) {
    this.listener = listener;
    this.offset = offset;
    this.commandEnd = offset;
    this.writeEnd = offset;
  }

  /** Returns the offset after the last complete command. */
  public long commandEnd() {
    return commandEnd;
  }

  /** Returns the offset after the last complete command that is not a heartbeat. */
  public long writeEnd() {
    return writeEnd;
  }

  public void scan(byte[] bytes, int from, int length) {
    int end = from + length;
    for (int at = from; at < end; ) {
      if (bytesLeft == 0) {
        offset++;
        onHeaderByte(bytes[at++]);
        continue;
      }
      int count = (int) Math.min(bytesLeft, end - at);
      if (isName) {
        for (int i = 0; i < count && i < bytesLeft - 2 && name.length() < MAX_NAME_CHARS; i++) {
          name.append((char) (bytes[at + i] & ~0x20));
        }
      }
      at += count;
      offset += count;
      bytesLeft -= count;
      if (bytesLeft == 0) {
        endArgument();
      }
    }
  }

  private void onHeaderByte(byte next) {
    if (next >= '0' && next <= '9') {
      number = 10 * number + next - '0';
    } else if (next == '\n') {
      if (argumentsLeft == 0) {
        argumentsLeft = number;
        isName = true;
        name.setLength(0);
      } else {
        bytesLeft = number + 2;
      }
      number = 0;
    }
  }

  private void endArgument() {
    isName = false;
    if (--argumentsLeft > 0) {
      return;
    }
    commandEnd = offset;
    if (!"PING".contentEquals(name)) {
      writeEnd = offset;
    }
    for (String flush : FLUSHES) {
      if (flush.contentEquals(name)) {
        listener.onFlush(flush, offset);
      }
    }
  }
}
