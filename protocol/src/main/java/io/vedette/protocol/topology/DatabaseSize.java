package io.vedette.protocol.topology;

import java.util.List;

/**
 * Names the settings that determine the size of a database (nodes, replicas and shards) and the
 * queries that read and change them. Sentinels manage these settings; other processes forward
 * requests to a sentinel.
 */
public final class DatabaseSize {
  /** How many replicas each shard shall have. */
  public static final String REPLICAS = "replicas";

  public static final int MAX_REPLICAS = 100;

  public static final String SHARDS = "shards";

  /** How many nodes there are. */
  public static final String NODES = "nodes";

  /** In the order in which they are told. */
  public static final List<String> NAMES = List.of(NODES, REPLICAS, SHARDS);

  /** Subject of the question for the present values: lines of name and value. */
  public static final String TELL = "size";

  /** Subject of the wish for another: name and value. It is answered OK, or an error's text. */
  public static final String CHANGE = "size.change";

  private DatabaseSize() {}
}
