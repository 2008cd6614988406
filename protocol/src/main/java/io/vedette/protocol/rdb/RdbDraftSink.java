package io.vedette.protocol.rdb;

/** Supplies empty {@linkplain RdbDraft drafts} to a writer and receives the filled ones. */
public interface RdbDraftSink {
  /** An empty draft to fill. */
  RdbDraft take();

  /** Takes ownership of the next filled draft. */
  void submit(RdbDraft draft);

  /** Called after the last draft, when only the checksum is missing. */
  void finish();
}
