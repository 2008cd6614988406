package io.vedette.store.keyspace.value;

/**
 * The encoding of the value in a packed entry; its number is stored in the entry. It describes only
 * what must be known independently of the value's type.
 */
public enum PackedForm {
  /** A string, as its bytes or as a number; see {@code PackedEntry.isInteger}. */
  STRING(ValueType.STRING, "raw"),
  LIST(ValueType.LIST, "listpack"),
  SET(ValueType.SET, "listpack"),
  INTEGER_SET(ValueType.SET, "intset"),
  SORTED_SET(ValueType.ZSET, "listpack"),
  HASH(ValueType.HASH, "listpack"),
  /** A hash in which at least one field has an expiry. */
  EXPIRING_HASH(ValueType.HASH, "listpackex");

  private static final PackedForm[] ALL = values();

  private final ValueType type;
  private final String encoding;

  PackedForm(ValueType type, String encoding) {
    this.type = type;
    this.encoding = encoding;
  }

  public static PackedForm of(int number) {
    return ALL[number];
  }

  public ValueType type() {
    return type;
  }

  /** Returns the reply of {@code OBJECT ENCODING}. */
  public String encoding() {
    return encoding;
  }
}
