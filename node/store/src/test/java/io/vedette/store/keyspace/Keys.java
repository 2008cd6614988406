package io.vedette.store.keyspace;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.ObjectEntry;
import io.vedette.store.keyspace.table.PackedEntry;
import io.vedette.store.keyspace.value.StringValue;
import java.util.Random;

/** Helpers for keyspace tests. */
public final class Keys {
  public static final long START_MS = 1_800_000_000_000L;

  private Keys() {}

  public static Keyspace keyspace() {
    Keyspace keyspace = new Keyspace(16, new Random(7), (database, key) -> {});
    keyspace.advanceTo(START_MS);
    return keyspace;
  }

  public static byte[] bytes(String text) {
    return text.getBytes(US_ASCII);
  }

  public static void set(Database database, String key, String value) {
    set(database, key, value, Database.NO_EXPIRY);
  }

  public static void set(Database database, String key, String value, long expiresAtMs) {
    byte[] k = bytes("<" + key + ">");
    byte[] v = bytes("[" + value + "]");
    database.putString(k, 1, key.length(), v, 1, value.length(), expiresAtMs);
  }

  public static String get(Database database, String key) {
    byte[] k = bytes(key);
    Object entry = database.find(k, 0, k.length);
    return entry == null ? null : text(entry);
  }

  public static boolean delete(Database database, String key) {
    byte[] k = bytes(key);
    return database.delete(k, 0, k.length);
  }

  public static Object peek(Database database, String key) {
    byte[] k = bytes(key);
    return database.peek(k, 0, k.length);
  }

  public static boolean setExpiry(Database database, String key, long expiresAtMs) {
    byte[] k = bytes(key);
    return database.setExpiry(k, 0, k.length, expiresAtMs);
  }

  public static String key(Object entry) {
    return new String(Entry.copyKey(entry), US_ASCII);
  }

  public static String text(Object entry) {
    if (entry instanceof ObjectEntry object) {
      return new String(((StringValue) object.value()).toByteArray(), US_ASCII);
    }
    byte[] packed = (byte[]) entry;
    if (PackedEntry.isInteger(packed)) {
      return Long.toString(PackedEntry.integer(packed));
    }
    int at = PackedEntry.valueOffset(packed);
    return new String(packed, at, packed.length - at, US_ASCII);
  }
}
