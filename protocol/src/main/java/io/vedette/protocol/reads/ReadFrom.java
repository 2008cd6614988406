package io.vedette.protocol.reads;

import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;

/** The values of {@code read-from}: the shard copy to which a proxy sends a client's reads. */
public enum ReadFrom {
  MASTER,
  /** A replica that has everything the client has written or seen; otherwise the master. */
  REPLICA,
  /** Like {@link #REPLICA}, but prefers any copy in the proxy's availability zone. */
  NEAREST;

  /** All values, for error messages. */
  public static final String WORDS = "master, replica, nearest";

  /** Returns the value with this name, ignoring case; empty if there is none. */
  public static Optional<ReadFrom> of(String word) {
    return Arrays.stream(values()).filter(each -> each.word().equalsIgnoreCase(word)).findAny();
  }

  /** Returns the name that configuration files and commands use. */
  public String word() {
    return name().toLowerCase(Locale.ROOT);
  }
}
