package io.vedette.store.type.stream.command;

import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;

/**
 * Enforces MAXCOUNT and MAXSIZE, which limit the entries of all streams of one read together. The
 * entry that reaches MAXSIZE is still returned, so that a reader always makes progress.
 */
public final class ReadBudget {
  private final ReadOptions options;
  private long entries;
  private long bytes;

  public ReadBudget(ReadOptions options) {
    this.options = options;
  }

  /** Whether no more entries may be returned. */
  public boolean isSpent() {
    return entriesLeft() <= 0 || bytesLeft() <= 0;
  }

  public long entriesLeft() {
    return options.maxCount() - entries;
  }

  public long bytesLeft() {
    return options.maxBytes() - bytes;
  }

  /** Whether a stream that has returned this many entries may return another. */
  boolean allows(long entriesOfStream) {
    return !isSpent() && (options.count() == 0 || entriesOfStream < options.count());
  }

  /** Counts an entry of this size in the reply. */
  void spend(long entryBytes) {
    entries++;
    bytes += entryBytes;
  }

  /**
   * Counts the entries that another shard has returned for one stream, as far as they fit.
   *
   * @param from the index of the array of entries in a valid reply
   * @return the array with those entries
   */
  public byte[] take(byte[] reply, int from) {
    int first = from;
    while (reply[first] != '\r') {
      first++;
    }
    long available = Decimal.parse(reply, from + 1, first - from - 1);
    first += 2;
    int end = first;
    int taken = 0;
    for (; taken < available && !isSpent(); taken++) {
      int next = ReplyScanner.endOf(reply, end);
      spend(next - end);
      end = next;
    }
    ReplyBuffer out = new ReplyBuffer();
    out.array(taken);
    out.raw(reply, first, end - first);
    return out.toByteArray();
  }
}
