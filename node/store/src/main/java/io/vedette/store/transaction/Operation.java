package io.vedette.store.transaction;

import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.List;

/**
 * One step that a participant performs when its transaction commits.
 *
 * @param isEffect false for a client's command, whose reply the coordinator needs; true for the
 *     effect of a command that ran on the coordinator, which is applied as a replica applies it
 * @param database the database to use, or {@link #DATABASE_OF_LOCK}
 * @param commands RESP; an effect may consist of several commands
 */
public record Operation(boolean isEffect, int database, byte[] commands) {
  /** The value of {@code database} that selects the database named in the participant's lock. */
  public static final int DATABASE_OF_LOCK = -1;

  public static byte[] encode(List<Operation> operations) {
    RespArrayBuilder words = new RespArrayBuilder();
    operations.forEach(each -> words.add(each.isEffect).add(each.database).add(each.commands));
    return words.toBytes();
  }

  public static List<Operation> decode(byte[] bytes) {
    List<Operation> operations = new ArrayList<>();
    for (RespArrayBuilder.Reader words = RespArrayBuilder.Reader.of(bytes); words.hasWord(); ) {
      operations.add(new Operation(words.flag(), words.integer(), words.word()));
    }
    return operations;
  }
}
