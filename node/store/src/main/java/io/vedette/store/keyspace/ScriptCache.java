package io.vedette.store.keyspace;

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

  private final Map<HashedBytes, CachedScript> bySha = new HashMap<>();
  private final Map<HashedBytes, CachedScript> bySource = new HashMap<>();

  /** Those that may leave, the one unused for longest first. */
  private final LinkedHashMap<String, CachedScript> evaluated =
      new LinkedHashMap<>(16, 0.75f, true);

  private final byte[] wanted = new byte[SHA_LENGTH];

  /** The script that was found last, and the digits it was asked for by. */
  private CachedScript latest;

  private final byte[] latestSha = new byte[SHA_LENGTH];
  private long sourceBytes;
  private long evicted;

  /** The script of a digest in any case of letters, or null. */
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

  /** Whether there is a script of this digest in any case of letters; that is no use of it. */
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
   * Adds a script that is not there yet. The array is kept.
   *
   * @param kept whether it stays however many others come
   */
  public CachedScript add(byte[] source, boolean kept) {
    CachedScript script = new CachedScript(source, kept);
    add(script);
    return script;
  }

  /** Adds a script that is not there yet. */
  public void add(CachedScript script) {
    // Its next use must be recorded again, or it would be evicted before unused scripts.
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

  /** Has a script stay. */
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

  void replaceBy(ScriptCache other) {
    clear();
    other.all().forEach(script -> add(script.source(), script.isKept()));
  }

  /** All of them: those that stay, then the others, the one unused for longest first. */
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

  /** How many left because others came. */
  public long evicted() {
    return evicted;
  }

  private static byte[] ascii(String sha) {
    return sha.getBytes(StandardCharsets.US_ASCII);
  }
}
