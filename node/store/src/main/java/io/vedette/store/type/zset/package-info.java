/**
 * The sorted set type, whose members are ordered by score and then by their bytes. Start with
 * {@code ZSetValue} and {@code ZSetCommands}. A small set is a listpack. Beyond {@code
 * zset-max-listpack-entries} or {@code zset-max-listpack-value}, it is a hash table for score
 * lookups and a {@code ScoreTree} for ranks, which share one array or slab cell per member.
 *
 * <p>Every kind of range is first converted to a {@link io.vedette.store.type.zset.RankRange}. The
 * code that reads, counts, stores or removes a range works only with ranks.
 */
package io.vedette.store.type.zset;
