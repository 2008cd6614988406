package io.vedette.node.subsystem.keyspace;

import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.transport.ConnectionDirectives;
import java.util.ArrayList;
import java.util.List;

/** Directives for the keyspace and value encodings, with Redis's names, aliases and defaults. */
public final class ValueDirectives {
  private static final PackedLimits DEFAULTS = new PackedLimits();

  public static final Directive<Integer> DATABASES =
      Directive.integer("databases", ConnectionDirectives.DEFAULT_DATABASES, 1, 1024).immutable();

  public static final Directive<String> HASH_SEED = Directive.text("hash-seed", "").immutable();

  private static final Directive<Long> HASH_MAX_LISTPACK_ENTRIES =
      Directive.number(
              "hash-max-listpack-entries", DEFAULTS.hashMaxListpackEntries, 0, Long.MAX_VALUE)
          .alias("hash-max-ziplist-entries");
  private static final Directive<Long> HASH_MAX_LISTPACK_VALUE =
      Directive.memory("hash-max-listpack-value", DEFAULTS.hashMaxListpackValue, 0, Long.MAX_VALUE)
          .alias("hash-max-ziplist-value");
  private static final Directive<Long> HLL_SPARSE_MAX_BYTES =
      Directive.memory("hll-sparse-max-bytes", DEFAULTS.hllSparseMaxBytes, 0, Long.MAX_VALUE);
  private static final Directive<Long> SET_MAX_INTSET_ENTRIES =
      Directive.number("set-max-intset-entries", DEFAULTS.setMaxIntsetEntries, 0, Long.MAX_VALUE);
  private static final Directive<Long> SET_MAX_LISTPACK_ENTRIES =
      Directive.number(
          "set-max-listpack-entries", DEFAULTS.setMaxListpackEntries, 0, Long.MAX_VALUE);
  private static final Directive<Long> SET_MAX_LISTPACK_VALUE =
      Directive.memory("set-max-listpack-value", DEFAULTS.setMaxListpackValue, 0, Long.MAX_VALUE);
  private static final Directive<Long> LIST_MAX_LISTPACK_SIZE =
      Directive.number(
              "list-max-listpack-size",
              DEFAULTS.listMaxListpackSize,
              Integer.MIN_VALUE,
              Integer.MAX_VALUE)
          .alias("list-max-ziplist-size");
  private static final Directive<Long> STREAM_NODE_MAX_BYTES =
      Directive.memory("stream-node-max-bytes", DEFAULTS.streamNodeMaxBytes, 0, Long.MAX_VALUE);
  private static final Directive<Long> STREAM_NODE_MAX_ENTRIES =
      Directive.number("stream-node-max-entries", DEFAULTS.streamNodeMaxEntries, 0, Long.MAX_VALUE);
  private static final Directive<Long> STREAM_IDMP_DURATION =
      Directive.number("stream-idmp-duration", DEFAULTS.streamIdmpDurationSeconds, 1, 86_400)
          .lenientInFiles();
  private static final Directive<Long> STREAM_IDMP_MAXSIZE =
      Directive.number("stream-idmp-maxsize", DEFAULTS.streamIdmpMaxSize, 1, 10_000)
          .lenientInFiles();
  private static final Directive<Long> ZSET_MAX_LISTPACK_ENTRIES =
      Directive.number(
              "zset-max-listpack-entries", DEFAULTS.zsetMaxListpackEntries, 0, Long.MAX_VALUE)
          .alias("zset-max-ziplist-entries");
  private static final Directive<Long> ZSET_MAX_LISTPACK_VALUE =
      Directive.memory("zset-max-listpack-value", DEFAULTS.zsetMaxListpackValue, 0, Long.MAX_VALUE)
          .alias("zset-max-ziplist-value");

  public static final List<Directive<?>> LIMITS =
      List.of(
          HASH_MAX_LISTPACK_ENTRIES,
          HASH_MAX_LISTPACK_VALUE,
          HLL_SPARSE_MAX_BYTES,
          SET_MAX_INTSET_ENTRIES,
          SET_MAX_LISTPACK_ENTRIES,
          SET_MAX_LISTPACK_VALUE,
          LIST_MAX_LISTPACK_SIZE,
          STREAM_NODE_MAX_BYTES,
          STREAM_NODE_MAX_ENTRIES,
          STREAM_IDMP_DURATION,
          STREAM_IDMP_MAXSIZE,
          ZSET_MAX_LISTPACK_ENTRIES,
          ZSET_MAX_LISTPACK_VALUE);

  private ValueDirectives() {}

  public static List<Directive<?>> all() {
    List<Directive<?>> all = new ArrayList<>(List.of(DATABASES, HASH_SEED));
    all.addAll(LIMITS);
    return all;
  }

  /** Copies the current values of {@link #LIMITS} into {@code limits}. */
  public static void take(ConfigSet config, PackedLimits limits) {
    limits.hashMaxListpackEntries = config.get(HASH_MAX_LISTPACK_ENTRIES);
    limits.hashMaxListpackValue = config.get(HASH_MAX_LISTPACK_VALUE);
    limits.hllSparseMaxBytes = config.get(HLL_SPARSE_MAX_BYTES);
    limits.setMaxIntsetEntries = config.get(SET_MAX_INTSET_ENTRIES);
    limits.setMaxListpackEntries = config.get(SET_MAX_LISTPACK_ENTRIES);
    limits.setMaxListpackValue = config.get(SET_MAX_LISTPACK_VALUE);
    limits.listMaxListpackSize = config.get(LIST_MAX_LISTPACK_SIZE);
    limits.streamNodeMaxBytes = config.get(STREAM_NODE_MAX_BYTES);
    limits.streamNodeMaxEntries = config.get(STREAM_NODE_MAX_ENTRIES);
    limits.streamIdmpDurationSeconds = config.get(STREAM_IDMP_DURATION);
    limits.streamIdmpMaxSize = config.get(STREAM_IDMP_MAXSIZE);
    limits.zsetMaxListpackEntries = config.get(ZSET_MAX_LISTPACK_ENTRIES);
    limits.zsetMaxListpackValue = config.get(ZSET_MAX_LISTPACK_VALUE);
  }
}
