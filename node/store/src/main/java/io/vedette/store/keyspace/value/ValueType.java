package io.vedette.store.keyspace.value;

/** The value types, numbered as in Redis's {@code DEBUG DIGEST} and RDB object types. */
public enum ValueType {
  STRING("string"),
  LIST("list"),
  SET("set"),
  ZSET("zset"),
  HASH("hash"),
  MODULE("module"),
  STREAM("stream");

  private final String wireName;

  ValueType(String wireName) {
    this.wireName = wireName;
  }

  /** Returns the reply of {@code TYPE}. */
  public String wireName() {
    return wireName;
  }
}
