package io.vedette.store.keyspace.value;

import java.util.List;

/**
 * A value whose elements can expire individually: a hash with expiring fields. Only values that
 * have such elements implement this interface.
 */
public interface PartlyExpiring extends Value {
  /** No field expires before this time, in Unix milliseconds. */
  long earliestExpiryMs();

  /** Whether a field has expired by this time. */
  boolean hasExpiredAt(long nowMs);

  /** Whether any field is still live at this time. The cost does not depend on how many expired. */
  boolean hasLiveFieldAt(long nowMs);

  /** Removes up to {@code maximum} expired fields and returns their names. */
  List<byte[]> removeExpired(long nowMs, int maximum);

  /** Returns this value, or an ordinary value to replace it if no field has an expiry any more. */
  Value settled();
}
