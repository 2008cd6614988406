package io.vedette.node.subsystem.snapshot;

/** Records requests for snapshots, which the test completes or fails. */
public final class FakeSnapshotSaver implements SnapshotSaver {
  public boolean isInUse = true;
  public long requestedOffset = NOTHING;
  public String failure = "";
  private long savedOffset = NOTHING;

  /** Completes the requested save. */
  public void complete() {
    savedOffset = requestedOffset;
    failure = "";
  }

  @Override
  public boolean isInUse() {
    return isInUse;
  }

  @Override
  public long savedOffset(String historyId) {
    return savedOffset;
  }

  @Override
  public void saveUpTo(String historyId, long offset) {
    requestedOffset = offset;
  }

  @Override
  public String lastFailure() {
    return failure;
  }
}
