package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * Detects progress in the replacement of shard copies: a new copy, a new voter, or more data in a
 * first sync. A sync that fails and starts again counts only once it gets further than before.
 */
final class CopyProgress {
  private static final int TIMEOUT_MS = 2_000;
  private static final List<String> COUNTERS =
      List.of("master_sync_read_bytes", "current_save_keys_processed");

  private final Function<Address, Map<String, String>> infoOf;
  private final Map<String, Long> maxima = new HashMap<>();

  CopyProgress(Function<Address, Map<String, String>> infoOf) {
    this.infoOf = infoOf;
  }

  /** Returns the INFO fields of a copy; none if it does not answer. */
  static Map<String, String> info(Address copy, ClientAccess access) {
    try (RespClient client = RespClient.connect(copy, TIMEOUT_MS, access)) {
      return client.call("INFO", "replication", "persistence").infoFields();
    } catch (IOException _) {
      return Map.of();
    }
  }

  /** Records the state of a replica, and returns whether it has advanced. */
  boolean update(Address copy, boolean isVoter) {
    boolean hasAdvanced = raise(copy.toString(), isVoter ? 2 : 1);
    Map<String, String> info = isVoter ? Map.of() : infoOf.apply(copy);
    for (String counter : COUNTERS) {
      hasAdvanced |= raise(copy + " " + counter, Long.parseLong(info.getOrDefault(counter, "0")));
    }
    return hasAdvanced;
  }

  private boolean raise(String name, long value) {
    return maxima.getOrDefault(name, 0L) < maxima.merge(name, value, Math::max);
  }
}
