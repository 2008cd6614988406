package io.vedette.protocol.rdb;

/**
 * Completes each draft as soon as it is filled, on the thread that fills it; one draft is used
 * again and again.
 */
final class SynchronousDraftSink implements RdbDraftSink {
  /** The sink gets chunks of at most about this size, single long strings excepted. */
  private static final int DRAFT_BYTES = 64 * 1024;

  /** The same of a single value, which is short most of the time: memory costs its clearing. */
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

  /** For a value alone, without checksum. */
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
