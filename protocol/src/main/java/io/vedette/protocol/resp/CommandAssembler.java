package io.vedette.protocol.resp;

import io.vedette.offheap.PagedBytes;

/**
 * Parses a replication stream that is supplied in pieces of any size. Between pieces it keeps only
 * the incomplete command. Confined to one thread at a time.
 */
public final class CommandAssembler {
  private static final int MAX_KEPT_BYTES = 256 * 1024;

  private final RequestParser parser = new RequestParser();
  private CommandBatch batch = new CommandBatch();
  private CommandBatch spare = new CommandBatch();

  /** Receives large values off-heap, as a client's connection does. */
  public CommandAssembler enableLargeValues() {
    batch.enableLargeValues();
    spare.enableLargeValues();
    return this;
  }

  /**
   * Appends a piece, and returns the complete commands. Call {@link #dropComplete} after using
   * them.
   */
  public CommandBatch append(byte[] bytes, int offset, int length) throws ProtocolException {
    batch.append(bytes, offset, length);
    parser.parse(batch, RespLimits.AUTHENTICATED);
    return batch;
  }

  /**
   * Appends the large argument whose length line has ended the previous piece, without copying it.
   * Takes over the caller's reference.
   */
  public void append(PagedBytes value) {
    batch.replaceIncomplete(value);
  }

  /** Frees the complete commands. */
  public void dropComplete() {
    if (batch.size() > 0) {
      CommandBatch done = batch;
      done.movePartialTo(spare);
      done.clear(MAX_KEPT_BYTES);
      batch = spare;
      spare = done;
    }
  }

  /** Skips the incomplete command if it is longer than a limit. It completes as discarded. */
  public void discardIfLongerThan(long maxBytes) {
    if (!batch.isDiscarding && batch.announcedWireBytes() > maxBytes) {
      batch.discardPartial();
    }
  }

  /** Frees all commands, including the incomplete one. */
  public void clear() {
    batch.clear(MAX_KEPT_BYTES);
  }
}
