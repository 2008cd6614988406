package io.vedette.store.keyspace.scripts;

/** A script in the {@link ScriptCache}: its source, SHA-1 digest and compiled form. */
public final class CachedScript {
  private final byte[] source;
  private final String sha;

  /** Whether the script came from SCRIPT LOAD and is exempt from eviction. */
  private boolean kept;

  private Object compiled;

  /**
   * Creates a script without adding it to a cache. The array is not copied.
   *
   * @param kept whether the script is exempt from eviction
   */
  public CachedScript(byte[] source, boolean kept) {
    this.source = source;
    this.sha = Sha1.hex(source, 0, source.length);
    this.kept = kept;
  }

  public byte[] source() {
    return source;
  }

  /** 40 lower-case hexadecimal digits. */
  public String sha() {
    return sha;
  }

  public boolean isKept() {
    return kept;
  }

  void keep() {
    kept = true;
  }

  /** The compiled form of the source; null until it has been compiled. */
  public Object compiled() {
    return compiled;
  }

  public void compiled(Object compiled) {
    this.compiled = compiled;
  }
}
