package io.vedette.node.subsystem.lostwrites;

import io.vedette.node.subsystem.lostwrites.OffsetTimeline.Moment;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.aof.AofAnnotation;
import io.vedette.protocol.aof.AofCommandSplitter;
import io.vedette.protocol.aof.RepeatedWrites;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import java.io.IOException;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.util.List;

/**
 * Writes the commands of a replication stream from a given offset to a lost-writes file, omitting
 * control commands and Pub/Sub messages. The input from disk and from memory may overlap; each
 * command is written once.
 */
final class LostWritesWriter implements AofCommandSplitter.Listener {
  private static final int NONE = -1;
  private static final int COPIED_BYTES = 64 * 1024;

  private final OutputStream out;
  private final List<Moment> moments;
  private final long maxBytes;
  private final RepeatedWritesFinder repeated = new RepeatedWritesFinder();
  private long reached;
  private long missingBytes;
  private long writtenBytes;
  private long writes;
  private boolean full;
  private int database = NONE;
  private int moment;
  private long lastTimestampSeconds = NONE;
  private long seconds = NONE;

  /**
   * @param from the offset of the first lost byte
   * @param moments the known timestamps of stream offsets
   * @param maxBytes the size limit; output stops before the first write that would exceed it
   */
  LostWritesWriter(OutputStream out, long from, List<Moment> moments, long maxBytes) {
    this.out = out;
    this.reached = from;
    this.moments = moments;
    this.maxBytes = maxBytes;
  }

  /** Returns a visitor that feeds this writer, and buffers no command that is too long to save. */
  AofCommandSplitter splitter(int selectedDatabase) {
    return new AofCommandSplitter(this, selectedDatabase).skipLongerThan(maxBytes);
  }

  @Override
  public void skipped(long endOffset) {
    full |= endOffset > reached;
  }

  @Override
  public void command(CommandBatch batch, int command, int inDatabase, long streamOffset) {
    long length = batch.wireBytes(command);
    if (streamOffset < reached) {
      return;
    }
    missingBytes += streamOffset - reached;
    reached = streamOffset + length;
    if (!isWrite(batch, command)) {
      repeated.onControl(batch, command, streamOffset);
      return;
    }
    full |= writtenBytes + length > maxBytes;
    if (full) {
      missingBytes += length;
      return;
    }
    try {
      writeTimestamps(streamOffset);
      if (inDatabase != database) {
        database = inDatabase;
        write(CommandText.of("SELECT", Integer.toString(inDatabase)));
      }
      writeCommand(batch, command);
      writtenBytes += length;
      writes++;
      repeated.onWrite(streamOffset);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private void writeCommand(CommandBatch batch, int command) throws IOException {
    int from = batch.rawStart(command);
    int large = batch.largeArgument(command);
    if (large != 0) {
      out.write(batch.bytes(), from, batch.offset(command, large) - from);
      from = batch.offset(command, large);
      PagedBytes value = batch.pages(command, large);
      byte[] piece = new byte[COPIED_BYTES];
      for (int done = 0; done < value.length(); done += piece.length) {
        int count = Math.min(piece.length, value.length() - done);
        value.copyTo(done, piece, 0, count);
        out.write(piece, 0, count);
      }
    }
    out.write(batch.bytes(), from, batch.rawEnd(command) - from);
  }

  private static boolean isWrite(CommandBatch batch, int command) {
    byte[] bytes = batch.bytes();
    CommandSpec spec =
        CommandTable.standard().find(bytes, batch.offset(command, 0), batch.length(command, 0));
    if (spec != null && spec.isContainer() && batch.argumentCount(command) > 1) {
      spec = spec.subcommand(bytes, batch.offset(command, 1), batch.length(command, 1));
    }
    // Keep unknown commands for the operator to judge.
    return spec == null || spec.isWrite();
  }

  @Override
  public void timestamp(long unixSeconds) {
    seconds = unixSeconds;
  }

  private void writeTimestamps(long streamOffset) throws IOException {
    while (moment < moments.size() && moments.get(moment).offset() <= streamOffset) {
      seconds = Math.max(seconds, moments.get(moment++).wallMs() / 1000);
    }
    if (seconds > lastTimestampSeconds) {
      lastTimestampSeconds = seconds;
      write(new AofAnnotation.Timestamp(seconds).toBytes());
    }
  }

  private void write(byte[] bytes) throws IOException {
    out.write(bytes);
    writtenBytes += bytes.length;
  }

  /** Ends the input, and counts the bytes up to {@code streamOffset} not seen as missing. */
  void end(long streamOffset) {
    missingBytes += Math.max(0, streamOffset - reached);
    reached = Math.max(reached, streamOffset);
  }

  /** Returns the number of writes saved. */
  long writes() {
    return writes;
  }

  /** Returns the saved writes that the cluster repeats by itself. */
  RepeatedWrites repeated() {
    return repeated.result();
  }

  /** Returns the number of lost stream bytes that could not be saved. */
  long missingBytes() {
    return missingBytes;
  }
}
