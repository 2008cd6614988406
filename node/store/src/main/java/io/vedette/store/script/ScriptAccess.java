package io.vedette.store.script;

/** What a script or function can use. Each constant includes the earlier ones. */
public enum ScriptAccess {
  DECLARED_KEYS,
  DECLARED_KEYS_AND_CHANNELS,
  ANY;

  public ScriptAccess union(ScriptAccess other) {
    return compareTo(other) >= 0 ? this : other;
  }
}
