package io.vedette.store.type.zset;

/** A range of a sorted set, specified by score, member or rank. */
@FunctionalInterface
interface ElementRange {
  /** Converts this range to ascending ranks in the given set. */
  RankRange in(ZSetValue set);
}
