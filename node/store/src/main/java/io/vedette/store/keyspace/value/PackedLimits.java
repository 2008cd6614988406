package io.vedette.store.keyspace.value;

import io.vedette.protocol.rdb.stream.StreamReader;

/**
 * The size limits up to which collections stay packed, named after their directives and with
 * Redis's defaults. Only the keyspace's thread accesses the fields. As in Redis, a change applies
 * to later writes.
 */
public final class PackedLimits {
  public long hashMaxListpackEntries = 512;

  /** The maximum length of a hash field or value, in bytes. */
  public long hashMaxListpackValue = 64;

  /** The maximum size of a sparse HyperLogLog in bytes, including its header. */
  public long hllSparseMaxBytes = 3000;

  /** The maximum number of members in an intset. */
  public long setMaxIntsetEntries = 512;

  /** The maximum number of members in a set that is a listpack. */
  public long setMaxListpackEntries = 128;

  /** The maximum length of a set member, in bytes. */
  public long setMaxListpackValue = 64;

  /** The maximum number of elements in a list's listpack; -1 to -5 mean 4 to 64 KiB instead. */
  public long listMaxListpackSize = -2;

  /** The size at which a stream node accepts no more entries; 0 for no limit. */
  public long streamNodeMaxBytes = 4096;

  /** The maximum number of entries in a stream node, including deleted ones; 0 for no limit. */
  public long streamNodeMaxEntries = 100;

  /** How long a stream remembers the messages of idempotent producers, unless XCFGSET sets it. */
  public long streamIdmpDurationSeconds = StreamReader.DEFAULT_IDMP_DURATION_SECONDS;

  /** How many messages a stream remembers for each producer, unless XCFGSET sets it. */
  public long streamIdmpMaxSize = StreamReader.DEFAULT_IDMP_MAX_SIZE;

  /** The maximum number of members in a sorted set that is a listpack. */
  public long zsetMaxListpackEntries = 128;

  /** The maximum length of a sorted set member, in bytes. */
  public long zsetMaxListpackValue = 64;
}
