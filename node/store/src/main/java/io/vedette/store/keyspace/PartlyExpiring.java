package io.vedette.store.keyspace;

import java.util.List;

/**
 * A value whose elements can expire individually: a hash with expiring fields. Only values that
 * have such elements implement this interface.
 */
public interface PartlyExpiring extends Value {
  /** No part expires before this; Unix milliseconds. */
  long earliestExpiryMs();

  /** Takes away parts whose time has come, at most so many; returns their names. */
  List<byte[]> removeExpired(long nowMs, int maximum);

  /** What is left of the value at this time, while it keeps all itself; to be read only. */
  Value livingAt(long nowMs);

  /** This value; or, when no part expires any more, one of the usual kind that takes its place. */
  Value settled();
}
