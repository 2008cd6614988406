package io.vedette.store.keyspace;

import io.vedette.store.keyspace.scripts.CachedScript;
import io.vedette.store.keyspace.table.Entry;

/** Specifies how loaded data is combined with the existing data of a keyspace. */
public enum LoadMergePolicy {
  /** Replaces the existing data. */
  INSTEAD,

  /** Adds to the existing data, and fails if a key or library exists in both. */
  BESIDE,

  /** Adds to the existing data, overwriting duplicates. */
  OVER;

  /**
   * Merges the loaded keyspace, which must not be used afterwards, into another.
   *
   * @return false on a conflict, in which case nothing has changed
   */
  public boolean apply(Keyspace to, Keyspace loaded) {
    if (this == INSTEAD) {
      to.adopt(loaded);
      return true;
    }
    if (this == BESIDE && haveCommon(to, loaded)) {
      return false;
    }
    for (String name : loaded.libraries().names()) {
      to.libraries().put(name, loaded.libraries().source(name));
    }
    for (CachedScript script : loaded.scripts().all()) {
      if (to.scripts().findSource(script.source(), 0, script.source().length) == null) {
        to.scripts().add(script.source(), script.isKept());
      }
    }
    for (Database from : loaded.nonEmpty()) {
      Database database = to.database(from.index());
      from.forEach(entry ->
          database.putMoved(
              entry,
              Entry.keyBytes(entry),
              Entry.keyOffset(entry),
              Entry.keyLength(entry),
              Entry.expiresAtMs(entry)));
    }
    return true;
  }

  private static boolean haveCommon(Keyspace one, Keyspace other) {
    if (other.libraries().names().stream().anyMatch(one.libraries().names()::contains)) {
      return true;
    }
    boolean[] found = new boolean[1];
    for (Database from : other.nonEmpty()) {
      Database database = one.database(from.index());
      from.forEach(entry ->
          found[0] |=
              database.peek(Entry.keyBytes(entry), Entry.keyOffset(entry), Entry.keyLength(entry))
                  != null);
    }
    return found[0];
  }
}
