package io.vedette.store.keyspace;

/** A script in the {@link ScriptCache}: its source, SHA-1 digest and compiled form. */
public final class CachedScript {
  private final byte[] source;
  private final String sha;

  /** Whether it stays however many others come: SCRIPT LOAD asked for that. */
  private boolean kept;

  private Object compiled;

  /**
   * A script that is not looked for yet. The array is kept.
   *
   * @param kept whether it stays however many others come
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

  public void compiled(Object now) {
    compiled = now;
  }
}
