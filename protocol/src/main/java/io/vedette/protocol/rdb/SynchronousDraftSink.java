package io.vedette.protocol.rdb;

/** Completes each draft immediately on the writer's thread, and reuses a single draft. */
final class SynchronousDraftSink implements RdbDraftSink {
  /** The approximate maximum chunk size. A single long string may exceed it. */
  private static final int DRAFT_BYTES = 64 * 1024;

  /** The draft size for a single value. Most values are short, and zeroing memory takes time. */
  private static final int VALUE_DRAFT_BYTES = 1024;

  private final RdbDraft draft;
  private final RdbFinisher finisher;

  SynchronousDraftSink(RdbSink sink) {
    draft = new RdbDraft(DRAFT_BYTES);
    finisher = new RdbFinisher(sink, true);
  }

  private SynchronousDraftSink(RdbSink sink, int draftBytes) {
    draft = new RdbDraft(draftBytes);
    finisher = new RdbFinisher(sink, false, draftBytes);
  }

  /** Returns a sink for a single value, without a checksum. */
  static SynchronousDraftSink ofValue(RdbSink sink) {
    return new SynchronousDraftSink(sink, VALUE_DRAFT_BYTES);
  }

  @Override
  public RdbDraft take() {
    draft.clear();
    return draft;
  }

  @Override
  public void submit(RdbDraft full) {
    finisher.draft(full);
    finisher.flush();
  }

  @Override
  public void finish() {
    finisher.finish();
  }
}
