package io.vedette.store.transaction;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.RespArrayBuilder;

/**
 * The content of a key in the form in which it travels between shards.
 *
 * @param expiresAtMs Unix time; 0 if the key does not expire; {@link #ABSENT} if there is no key
 * @param payload the value as {@code DUMP} returns it; empty if there is no key
 */
public record KeyValue(DatabaseKey key, long expiresAtMs, byte[] payload) {
  /** The value of {@code expiresAtMs} for a key that does not exist. */
  public static final long ABSENT = -2;

  public static KeyValue absent(DatabaseKey key) {
    return new KeyValue(key, ABSENT, new byte[0]);
  }

  /** Reads what {@link #addTo} wrote. */
  public static KeyValue read(int database, RespArrayBuilder.Reader words) {
    return new KeyValue(new DatabaseKey(database, words.text()), words.number(), words.word());
  }

  /** Writes the name, the expiry time and the payload. */
  public RespArrayBuilder addTo(RespArrayBuilder words) {
    return words.add(key.name()).add(expiresAtMs).add(payload);
  }

  /** Returns the command that sets the key to this content, replacing any existing value. */
  public byte[] toCommand() {
    if (expiresAtMs == ABSENT) {
      return CommandText.of("DEL", key.name());
    }
    RespArrayBuilder restore =
        new RespArrayBuilder().add("RESTORE").add(key.name()).add(expiresAtMs).add(payload);
    return restore.add("REPLACE").add("ABSTTL").toBytes();
  }
}
