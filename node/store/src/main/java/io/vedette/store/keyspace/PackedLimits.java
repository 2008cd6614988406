package io.vedette.store.keyspace;

/**
 * The size limits up to which collections stay packed, named after their directives and with
 * Redis's defaults. Only the keyspace's thread accesses the fields. As in Redis, a change applies
 * to later writes.
 */
public final class PackedLimits {
  public long hashMaxListpackEntries = 512;

  /** Bytes of a field or value. */
  public long hashMaxListpackValue = 64;

  /** Bytes of a HyperLogLog whose registers are run-length encoded, its header included. */
  public long hllSparseMaxBytes = 3000;

  /** Members of a set of integers. */
  public long setMaxIntsetEntries = 512;

  /** Members of any other set. */
  public long setMaxListpackEntries = 128;

  /** Bytes of a member. */
  public long setMaxListpackValue = 64;

  /** Elements of a listpack in a list; negative: bytes, -1 to -5 for 4 to 64 KiB. */
  public long listMaxListpackSize = -2;

  /** The size at which a stream node accepts no more entries; 0 for no limit. */
  public long streamNodeMaxBytes = 4096;

  /** Entries of a stream's node, deleted ones included; 0: no limit. */
  public long streamNodeMaxEntries = 100;

  /** Members of a sorted set. */
  public long zsetMaxListpackEntries = 128;

  /** Bytes of a member. */
  public long zsetMaxListpackValue = 64;
}
