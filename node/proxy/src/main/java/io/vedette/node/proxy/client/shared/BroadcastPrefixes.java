package io.vedette.node.proxy.client.shared;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.keyspace.layout.HashedBytes;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;

/**
 * The key prefixes that the clients of a proxy track with {@code CLIENT TRACKING ... BCAST}. Any
 * connection may fill the cache that such a client invalidates. Masters therefore serve these keys,
 * because a replica can still return the old value after the invalidation. Thread-safe.
 */
public final class BroadcastPrefixes {
  /** With more prefixes than this, every key counts as tracked, which bounds the cost per read. */
  private static final int MAX_COMPARED = 64;

  private static final HashedBytes[] ALL_KEYS = {new HashedBytes(new byte[0])};

  private final Map<HashedBytes, Integer> clientCounts = new HashMap<>();
  private volatile HashedBytes[] compared = {};

  /** Replaces the prefixes of one client. */
  public synchronized void replace(Set<HashedBytes> before, Set<HashedBytes> updated) {
    updated.forEach(prefix -> clientCounts.merge(prefix, 1, Integer::sum));
    before.forEach(prefix -> clientCounts.compute(prefix, (_, n) -> n == 1 ? null : n - 1));
    compared =
        clientCounts.size() > MAX_COMPARED
            ? ALL_KEYS
            : clientCounts.keySet().toArray(HashedBytes[]::new);
  }

  /** Whether a command may read a tracked key. Every argument counts as a possible key. */
  public boolean covers(CommandBatch batch, int command) {
    for (HashedBytes prefix : compared) {
      for (int i = 1; i < batch.argumentCount(command); i++) {
        int from = batch.offset(command, i);
        int to = from + Math.min(batch.length(command, i), prefix.length());
        int prefixEnd = prefix.offset() + prefix.length();
        if (Arrays.equals(batch.bytes(), from, to, prefix.bytes(), prefix.offset(), prefixEnd)) {
          return true;
        }
      }
    }
    return false;
  }
}
