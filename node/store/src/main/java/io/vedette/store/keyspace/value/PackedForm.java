package io.vedette.store.keyspace.value;

/**
 * The layout of the value in a packed entry, and the encoding that the value reports. Its number is
 * stored in the entry, because the encoding depends on the value's history.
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
  EXPIRING_HASH(ValueType.HASH, "listpackex"),

  // Listpacks that Redis would have converted; see MemberCollection.
  CONVERTED_SET(ValueType.SET, "hashtable"),
  CONVERTED_SORTED_SET(ValueType.ZSET, "skiplist"),
  CONVERTED_HASH(ValueType.HASH, "hashtable"),
  CONVERTED_EXPIRING_HASH(ValueType.HASH, "hashtable");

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

  /** Whether the reported encoding is {@code hashtable} or {@code skiplist}. */
  boolean isConverted() {
    return ordinal() >= CONVERTED_SET.ordinal();
  }

  /** Returns the form that reports {@code hashtable} or {@code skiplist}. */
  PackedForm converted() {
    return switch (this) {
      case SET, INTEGER_SET -> CONVERTED_SET;
      case SORTED_SET -> CONVERTED_SORTED_SET;
      case HASH -> CONVERTED_HASH;
      case EXPIRING_HASH -> CONVERTED_EXPIRING_HASH;
      default -> this;
    };
  }

  public boolean hasExpiringFields() {
    return this == EXPIRING_HASH || this == CONVERTED_EXPIRING_HASH;
  }

  /** Returns the form of a hash after it has gained an expiring field. */
  public PackedForm withExpiringFields() {
    return isConverted() ? CONVERTED_EXPIRING_HASH : EXPIRING_HASH;
  }

  /** Returns the form of a hash after it has lost its last expiring field. */
  public PackedForm withoutExpiringFields() {
    return isConverted() ? CONVERTED_HASH : HASH;
  }
}
