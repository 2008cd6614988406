package io.vedette.protocol.topology;

import java.util.List;

/**
 * Names the settings that determine the size of a database (nodes, replicas and shards) and the
 * queries that read and change them. Sentinels manage these settings; other processes forward
 * requests to a sentinel.
 */
public final class DatabaseSize {
  /** The desired number of replicas per shard. */
  public static final String REPLICAS = "replicas";

  public static final int MAX_REPLICAS = 100;

  public static final String SHARDS = "shards";

  /** The number of nodes. */
  public static final String NODES = "nodes";

  /** The setting names, in reply order. */
  public static final List<String> NAMES = List.of(NODES, REPLICAS, SHARDS);

  /** The query for the current values. Each line of the reply has a name and a value. */
  public static final String TELL = "size";

  /** The query that changes a setting, given its name and value. The reply is OK or an error. */
  public static final String CHANGE = "size.change";

  private DatabaseSize() {}
}
