package io.vedette.protocol.aof;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import java.nio.charset.StandardCharsets;

/**
 * Splits the runs of commands that an {@link AofScanner} delivers into single commands, and tracks
 * the selected database. It is meant for code that inspects commands; code that executes them
 * avoids this per-command overhead.
 */
public final class AofCommandSplitter implements AofVisitor {
  private static final int KEPT_BYTES = 1024 * 1024;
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

    /** Reports that the following commands were written at or after this time. */
    default void timestamp(long unixSeconds) {}
  }

  private final Listener listener;
  private final RequestParser parser = new RequestParser();
  private final CommandBatch batch = new CommandBatch();
  private int database;

  /**
   * @param database the initially selected database
   */
  public AofCommandSplitter(Listener listener, int database) {
    this.listener = listener;
    this.database = database;
  }

  @Override
  public void onCommands(byte[] bytes, int offset, int length, long filePosition, long streamOffset)
      throws AofException {
    batch.append(bytes, offset, length);
    try {
      parser.parse(batch, RespLimits.AUTHENTICATED);
    } catch (ProtocolException e) {
      throw new AofException(e.getMessage() + ", in the commands from byte " + filePosition);
    }
    for (int i = 0; i < batch.size(); i++) {
      if (text(i, 0).equalsIgnoreCase("select") && batch.argumentCount(i) == 2) {
        database = selected(i);
      }
      listener.command(batch, i, database, streamOffset + batch.rawStart(i));
    }
    batch.clear(KEPT_BYTES);
  }

  private int selected(int command) throws AofException {
    String number = text(command, 1);
    if (!number.matches("\\d{1,5}")) {
      throw new AofException("SELECT with a database index that is not a number");
    }
    return Integer.parseInt(number);
  }

  private String text(int command, int argument) {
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
