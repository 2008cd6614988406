package io.vedette.store.keyspace.scripts;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;

/**
 * Stores the source code of function libraries. Like keys, libraries are part of a shard copy's
 * data, but they belong to no database. This class does not compile or run them.
 */
public final class FunctionLibraries {
  private final Map<String, byte[]> sources = new LinkedHashMap<>();
  private long version;
  private int functions;

  /** Increases with every change, so that callers can invalidate derived state. */
  public long version() {
    return version;
  }

  /** Adds a library or replaces it. The array is kept. */
  public void put(String name, byte[] source) {
    sources.put(name, source);
    version++;
  }

  /** Removes a library; returns whether it was there. */
  public boolean remove(String name) {
    version++;
    return sources.remove(name) != null;
  }

  public void clear() {
    sources.clear();
    version++;
  }

  public void replaceBy(FunctionLibraries other) {
    sources.clear();
    sources.putAll(other.sources);
    version++;
  }

  /** Returns the number of functions in the libraries, as last counted. */
  public int functions() {
    return functions;
  }

  public void functions(int counted) {
    functions = counted;
  }

  /** The source of a library, or null. */
  public byte[] source(String name) {
    return sources.get(name);
  }

  /** Returns the library names, oldest first. */
  public Set<String> names() {
    return sources.keySet();
  }

  public int size() {
    return sources.size();
  }

  public long sourceBytes() {
    long bytes = 0;
    for (byte[] source : sources.values()) {
      bytes += source.length;
    }
    return bytes;
  }
}
