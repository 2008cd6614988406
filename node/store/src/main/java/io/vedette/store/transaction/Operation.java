package io.vedette.store.transaction;

import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * One step that a shard performs when a transaction commits.
 *
 * @param isEffect true for the effect of a command, which is applied as a replica applies it; false
 *     for a command that is executed
 * @param database the database to use, or {@link #DATABASE_OF_LOCK}
 * @param commands RESP; an effect may consist of several commands
 */
public record Operation(boolean isEffect, int database, byte[] commands) {
  /** The value of {@code database} that selects the database named in the participant's lock. */
  public static final int DATABASE_OF_LOCK = -1;

  public static byte[] encode(List<Operation> operations) {
    RespArrayBuilder words = new RespArrayBuilder();
    operations.forEach(each -> each.addTo(words));
    return words.toBytes();
  }

  public static List<Operation> decode(byte[] bytes) {
    List<Operation> operations = new ArrayList<>();
    for (RespArrayBuilder.Reader words = RespArrayBuilder.Reader.of(bytes);
        words.hasNextElement(); ) {
      operations.add(read(words));
    }
    return operations;
  }

  public void addTo(RespArrayBuilder words) {
    words.add(isEffect).add(database).add(commands);
  }

  /** Reads what {@link #addTo} wrote. */
  public static Operation read(RespArrayBuilder.Reader words) {
    return new Operation(words.flag(), words.integer(), words.word());
  }
}
