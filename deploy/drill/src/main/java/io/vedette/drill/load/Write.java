package io.vedette.drill.load;

import io.vedette.client.Reply;
import java.util.Set;

/**
 * One numbered write, {@code APPEND key token}. Each key is written once, so a lost write leaves no
 * value and a duplicated write leaves the token twice. Confined to the writer's thread until that
 * thread finishes.
 */
public final class Write {
  /** Error prefixes that guarantee that the write was not executed. */
  private static final Set<String> REFUSALS =
      Set.of("READONLY", "LOADING", "MASTERDOWN", "NOREPLICAS", "CLUSTERDOWN", "OOM", "MISCONF");

  /** The write's outcome as the client sees it. */
  public enum Fate {
    /** Sent without a reply: the write may or may not have been executed. */
    UNKNOWN,
    /** Rejected with an error that guarantees that the write was not executed. */
    REFUSED,
    ACKNOWLEDGED
  }

  public final int shard;
  public final String key;
  public final String token;
  public final long startNanos;
  public long endNanos;
  public Fate fate = Fate.UNKNOWN;

  /** Whether {@code WAIT 1} confirmed a replica for it. */
  boolean replicated;

  /** How many times the read-back found the token; -1 until then. */
  int found = -1;

  public Write(int shard, String key, String token, long startNanos) {
    this.shard = shard;
    this.key = key;
    this.token = token;
    this.startNanos = startNanos;
    this.endNanos = startNanos;
  }

  public boolean acknowledged() {
    return fate == Fate.ACKNOWLEDGED;
  }

  /** Records the server's reply. */
  void answered(Reply reply, long atNanos) {
    endNanos = atNanos;
    if (reply instanceof Reply.Failure failure) {
      fate = REFUSALS.contains(failure.code()) ? Fate.REFUSED : Fate.UNKNOWN;
    } else {
      fate = Fate.ACKNOWLEDGED;
    }
  }

  /** Records the value that was read back; an empty string if the key is missing. */
  public void readBack(String value) {
    int count = 0;
    for (int at = value.indexOf(token); at >= 0; at = value.indexOf(token, at + token.length())) {
      count++;
    }
    found = count;
  }
}
