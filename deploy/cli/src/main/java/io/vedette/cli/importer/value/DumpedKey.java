package io.vedette.cli.importer.value;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.RetryTimer;
import io.vedette.protocol.rdb.RdbFormat;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.runtime.MonotonicClock;
import java.util.Arrays;
import java.util.List;

/**
 * The value and expiration of a key, as read from a server or a snapshot.
 *
 * @param key the key, one char per byte
 */
public record DumpedKey(String key, Content content, Expiry expiry) {
  /** A value in one of the forms in which it can be read. */
  public sealed interface Content {}

  /** The key does not exist. */
  public record Missing() implements Content {}

  /** A string value. */
  public record Text(byte[] bytes) implements Content {}

  /** A DUMP payload. */
  public record Payload(byte[] bytes) implements Content {}

  /** The {@link ValueCommands} of a value whose DUMP format is unknown. */
  public record Elements(List<List<String>> commands) implements Content {}

  /**
   * When a key expires.
   *
   * @param atMs a Unix time, or a time of {@link RetryTimer#nowMs}. A TTL is kept in the second
   *     form, which depends on no wall clock and stays correct if the write is delayed
   */
  public record Expiry(long atMs, boolean isUnixTime) {
    static final Expiry NEVER = new Expiry(RdbFormat.NO_EXPIRY, true);

    static Expiry ofTtl(long ttlMs) {
      return ttlMs < 0 ? NEVER : new Expiry(MonotonicClock.nowMs() + ttlMs, false);
    }

    public boolean isNever() {
      return equals(NEVER);
    }

    /** Returns the Unix time or the remaining TTL; at least 1, as the commands require. */
    public String argument() {
      return Long.toString(Math.max(1, isUnixTime ? atMs : atMs - MonotonicClock.nowMs()));
    }
  }

  public static DumpedKey missing(String key) {
    return new DumpedKey(key, new Missing(), Expiry.NEVER);
  }

  public boolean exists() {
    return !(content instanceof Missing);
  }

  /** Returns the key as it should be on the target: missing if it holds skipped module data. */
  public DumpedKey without(ModuleData modules) {
    return content instanceof Payload(byte[] bytes) && modules.skipsValue(Latin1.bytes(key), bytes)
        ? missing(key)
        : this;
  }

  /** Returns a hash that changes when the value changes. */
  public int contentHash() {
    return switch (content) {
      case Missing _ -> 0;
      case Text(byte[] bytes) -> Arrays.hashCode(bytes);
      case Payload(byte[] bytes) -> Arrays.hashCode(bytes);
      case Elements elements -> elements.hashCode();
    };
  }

  /**
   * Emits the commands that build the value in a key that does not exist.
   *
   * @throws RdbException if the value is a payload that cannot be decoded
   */
  public void emit(ValueCommands out) throws RdbException {
    switch (content) {
      case Missing _ -> {}
      case Text(byte[] bytes) -> out.string(Latin1.text(bytes));
      case Payload(byte[] bytes) -> PayloadElements.emit(bytes, out);
      case Elements(List<List<String>> commands) -> commands.forEach(out::command);
    }
  }
}
