package io.vedette.runtime.memory;

/** The answer to a request for memory. */
public enum MemoryGrant {
  GRANTED,
  /** The memory is in use. The requester asks again when it is notified, and at each tick. */
  WAIT,
  /** Refused, because the data leaves too little of the heap. */
  HEAP_FULL,
  /** Refused, because the process would exceed its memory limit. */
  LIMIT_REACHED;

  public boolean isRefused() {
    return this == HEAP_FULL || this == LIMIT_REACHED;
  }
}
