package io.vedette.protocol.rdb;

/**
 * The auxiliary fields of a snapshot that was taken at a cut, the point in time that all shards of
 * a backup share. Redis ignores them.
 */
public final class CutFields {
  /** The Unix time of the cut in milliseconds. The other names begin with this one. */
  public static final String TIME = "vedette-cut";

  /** The slot ranges that the shard owned. */
  public static final String SLOTS = TIME + "-slots";

  /** The placement rules that map the keys to those slots. Absent if there are none. */
  public static final String PLACEMENT = TIME + "-placement";

  /** The IDs of the transactions that were prepared and not applied, one per line. */
  public static final String LOCKS = TIME + "-locks";

  /** The IDs of the transactions that this shard had committed as coordinator, one per line. */
  public static final String COMMITS = TIME + "-commits";

  /**
   * The key that exists in database 0 while a restore is unfinished. A master reports its presence
   * when a backup is taken.
   */
  public static final String RESTORE_MARKER = "vedette:restore";

  private CutFields() {}
}
