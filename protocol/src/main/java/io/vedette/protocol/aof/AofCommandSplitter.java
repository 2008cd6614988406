package io.vedette.protocol.aof;

import io.vedette.protocol.resp.CommandAssembler;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import java.nio.charset.StandardCharsets;

/**
 * Splits the runs of commands that an {@link AofScanner} delivers into single commands, and tracks
 * the selected database. It is meant for code that inspects commands; code that executes them
 * avoids this per-command overhead.
 */
public final class AofCommandSplitter implements AofVisitor {
  private static final int MAX_WORD_BYTES = 16;

  /** Receives the commands in order. */
  public interface Listener {
    /**
     * Receives a command, which may be a control command such as SELECT or MULTI.
     *
     * @param batch holds the command and its raw bytes; valid only during the call
     * @param database the selected database
     * @param streamOffset the offset of the command's first byte
     */
    void command(CommandBatch batch, int command, int database, long streamOffset)
        throws AofException;

    /** Reports a command that was skipped because of {@link #skipLongerThan}. */
    default void skipped(long endOffset) {}

    /** Reports that the following commands were written at or after this time. */
    default void timestamp(long unixSeconds) {}
  }

  private final Listener listener;
  private final CommandAssembler assembler = new CommandAssembler();
  private long maxCommandBytes = Long.MAX_VALUE;
  private int database;

  /**
   * @param database the initially selected database
   */
  public AofCommandSplitter(Listener listener, int database) {
    this.listener = listener;
    this.database = database;
  }

  /** Skips commands above a size instead of buffering them, and keeps large values off-heap. */
  public AofCommandSplitter skipLongerThan(long maxBytes) {
    maxCommandBytes = maxBytes;
    assembler.enableLargeValues();
    return this;
  }

  @Override
  public void onCommands(byte[] bytes, int offset, int length, long filePosition, long streamOffset)
      throws AofException {
    CommandBatch batch;
    try {
      batch = assembler.append(bytes, offset, length);
    } catch (ProtocolException e) {
      throw new AofException(e.getMessage() + ", in the commands from byte " + filePosition);
    }
    // Counts back from the end, because the batch lacks the bytes of a skipped command.
    long start = streamOffset + length - (batch.announcedWireBytes() - batch.missingBytes());
    for (int i = 0; i < batch.size(); i++) {
      start -= batch.wireBytes(i);
    }
    for (int i = 0; i < batch.size(); start += batch.wireBytes(i++)) {
      if (batch.isDiscarded(i)) {
        listener.skipped(start);
        continue;
      }
      if (text(batch, i, 0).equalsIgnoreCase("select") && batch.argumentCount(i) == 2) {
        database = selected(batch, i);
      }
      listener.command(batch, i, database, start);
    }
    assembler.dropComplete();
    assembler.discardIfLongerThan(maxCommandBytes);
  }

  private int selected(CommandBatch batch, int command) throws AofException {
    String number = text(batch, command, 1);
    if (!number.matches("\\d{1,5}")) {
      throw new AofException("SELECT with a database index that is not a number");
    }
    return Integer.parseInt(number);
  }

  private static String text(CommandBatch batch, int command, int argument) {
    return new String(
        batch.bytes(),
        batch.offset(command, argument),
        Math.min(batch.length(command, argument), MAX_WORD_BYTES),
        StandardCharsets.ISO_8859_1);
  }

  @Override
  public void onHistory(AofAnnotation.History history) {
    database = history.database();
  }

  @Override
  public void onTimestamp(long unixSeconds, long filePosition) {
    listener.timestamp(unixSeconds);
  }
}
