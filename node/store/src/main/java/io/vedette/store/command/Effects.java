package io.vedette.store.command;

import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;

/**
 * The deterministic commands that are written to the replication log in place of the original
 * command. Only handlers whose command could have a different result at another time or on another
 * copy write effects.
 */
public final class Effects {
  private final ReplyBuffer out = new ReplyBuffer().sharing();
  private int commands;
  private boolean together;
  private boolean isPerKey;

  /** Makes the effects atomic on replicas and in the AOF. */
  public Effects together() {
    together = true;
    return this;
  }

  /**
   * Declares that each effect has one key, as its first argument, and emits the same keyspace
   * events for that key as the running command. Call it after looking the keys up and before
   * storing them.
   */
  public Effects perKey() {
    isPerKey = true;
    return together();
  }

  public boolean isPerKey() {
    return isPerKey;
  }

  /** Whether the effects must be wrapped in MULTI and EXEC. */
  public boolean needTransaction() {
    return together && commands > 1;
  }

  /** Starts a command of the given number of arguments, its name included. */
  public Effects command(int arguments) {
    commands++;
    out.array(arguments);
    return this;
  }

  /**
   * Adds the deletion of a key.
   *
   * @param lazily whether to use UNLINK instead of DEL
   */
  public void deletion(Execution x, int key, boolean lazily) {
    command(2).arg(lazily ? "UNLINK" : "DEL").arg(x, key);
  }

  public Effects arg(byte[] source, int offset, int length) {
    out.bulk(source, offset, length);
    return this;
  }

  /** Appends an argument of the running command. */
  public Effects arg(Execution x, int argument) {
    out.bulk(x.batch(), x.commandIndex(), argument);
    return this;
  }

  public Effects arg(byte[] value) {
    out.bulk(value);
    return this;
  }

  public Effects arg(String text) {
    out.bulk(text.getBytes(StandardCharsets.UTF_8));
    return this;
  }

  public Effects arg(long number) {
    out.bulkLong(number);
    return this;
  }

  /** The RESP bytes so far. */
  public ReplyBuffer written() {
    return out;
  }

  public void clear() {
    out.clear();
    commands = 0;
    together = false;
    isPerKey = false;
  }
}
