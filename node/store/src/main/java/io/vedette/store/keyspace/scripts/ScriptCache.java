package io.vedette.store.keyspace.scripts;

import io.vedette.store.keyspace.layout.HashedBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The script cache for EVALSHA. Scripts added by EVAL are evicted in LRU order when there are more
 * than {@value #MAX_EVALUATED}; scripts added by SCRIPT LOAD are never evicted. Confined to the
 * shard's thread.
 */
public final class ScriptCache {
  public static final int MAX_EVALUATED = 500;
  private static final int SHA_LENGTH = 40;

  /** The memory of a compiled script beside its code: its class, class loader and map entries. */
  private static final int SCRIPT_BYTES = 4096;

  /** The size of a script's source and compiled code, relative to the source. */
  private static final int COMPILED_FACTOR = 4;

  private final Map<HashedBytes, CachedScript> bySha = new HashMap<>();
  private final Map<HashedBytes, CachedScript> bySource = new HashMap<>();

  /** The evictable scripts, least recently used first. */
  private final LinkedHashMap<String, CachedScript> evaluated =
      new LinkedHashMap<>(16, 0.75f, true);

  private final byte[] wanted = new byte[SHA_LENGTH];

  /** Caches the last lookup: the script and the digest that was requested. */
  private CachedScript latest;

  private final byte[] latestSha = new byte[SHA_LENGTH];
  private long sourceBytes;
  private long evicted;

  /** Returns the script with this digest, ignoring case; null if there is none. */
  public CachedScript find(byte[] bytes, int offset, int length) {
    if (length != SHA_LENGTH) {
      return null;
    }
    if (latest != null
        && Arrays.equals(latestSha, 0, SHA_LENGTH, bytes, offset, offset + SHA_LENGTH)) {
      return latest;
    }
    CachedScript found = lookUp(bytes, offset);
    if (found != null) {
      System.arraycopy(bytes, offset, latestSha, 0, SHA_LENGTH);
      use(found);
    }
    return found;
  }

  private CachedScript lookUp(byte[] bytes, int offset) {
    for (int i = 0; i < SHA_LENGTH; i++) {
      byte b = bytes[offset + i];
      wanted[i] = b >= 'A' && b <= 'Z' ? (byte) (b + 32) : b;
    }
    return bySha.get(new HashedBytes(wanted));
  }

  /** Whether a script has this digest, ignoring case. Does not affect the LRU order. */
  public boolean has(byte[] bytes, int offset, int length) {
    return length == SHA_LENGTH && lookUp(bytes, offset) != null;
  }

  /** The script of this source, or null. */
  public CachedScript findSource(byte[] bytes, int offset, int length) {
    if (latest != null
        && latest.source().length == length
        && Arrays.equals(latest.source(), 0, length, bytes, offset, offset + length)) {
      return latest;
    }
    CachedScript found = bySource.get(new HashedBytes(bytes, offset, length));
    if (found != null) {
      System.arraycopy(ascii(found.sha()), 0, latestSha, 0, SHA_LENGTH);
      use(found);
    }
    return found;
  }

  private void use(CachedScript script) {
    latest = script;
    if (!script.isKept()) {
      evaluated.get(script.sha());
    }
  }

  /**
   * Adds a new script. The array is not copied.
   *
   * @param kept whether the script is exempt from eviction
   */
  public CachedScript add(byte[] source, boolean kept) {
    CachedScript script = new CachedScript(source, kept);
    add(script);
    return script;
  }

  /** Adds a script that is not there yet. */
  public void add(CachedScript script) {
    // Clear the cached lookup, so that the next use of that script updates the LRU order. Otherwise
    // it would be evicted before unused scripts.
    latest = null;
    bySha.put(new HashedBytes(ascii(script.sha())), script);
    bySource.put(new HashedBytes(script.source()), script);
    sourceBytes += script.source().length;
    if (!script.isKept()) {
      evaluated.put(script.sha(), script);
      evictIfFull();
    }
  }

  /** Returns the script that the next evictable script would displace; null if there is room. */
  public CachedScript nextToEvict() {
    return evaluated.size() < MAX_EVALUATED ? null : evaluated.firstEntry().getValue();
  }

  private void evictIfFull() {
    if (evaluated.size() > MAX_EVALUATED) {
      Iterator<CachedScript> oldest = evaluated.values().iterator();
      CachedScript leaving = oldest.next();
      oldest.remove();
      forget(leaving);
      evicted++;
    }
  }

  private void forget(CachedScript script) {
    bySha.remove(new HashedBytes(ascii(script.sha())));
    bySource.remove(new HashedBytes(script.source()));
    sourceBytes -= script.source().length;
    if (latest == script) {
      latest = null;
    }
  }

  /** Exempts a script from eviction. */
  public void keep(CachedScript script) {
    script.keep();
    evaluated.remove(script.sha());
  }

  public void clear() {
    bySha.clear();
    bySource.clear();
    evaluated.clear();
    latest = null;
    sourceBytes = 0;
  }

  public void replaceBy(ScriptCache other) {
    clear();
    other.all().forEach(script -> add(script.source(), script.isKept()));
  }

  /** Returns the permanent scripts, then the evictable ones, least recently used first. */
  public List<CachedScript> all() {
    List<CachedScript> all = new ArrayList<>();
    bySha.values().stream().filter(CachedScript::isKept).forEach(all::add);
    all.addAll(evaluated.values());
    return all;
  }

  public int size() {
    return bySha.size();
  }

  public long sourceBytes() {
    return sourceBytes;
  }

  /** Estimates the memory of the scripts once they are compiled. */
  public long memoryBytes() {
    return (long) SCRIPT_BYTES * size() + COMPILED_FACTOR * sourceBytes;
  }

  private static byte[] ascii(String sha) {
    return sha.getBytes(StandardCharsets.US_ASCII);
  }
}
