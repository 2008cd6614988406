package io.vedette.node.subsystem.transaction.message;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A command of a transaction, with the state of the connection or script that issued it.
 *
 * @param protocol the RESP version of the reply
 * @param isScripted whether a script calls it, which makes some replies deterministic
 */
public record Call(int database, int protocol, boolean isScripted, List<byte[]> words) {

  /** Copies a command out of a batch. */
  public static Call of(
      int database, int protocol, boolean isScripted, CommandBatch batch, int command) {
    List<byte[]> words = new ArrayList<>(batch.argumentCount(command));
    for (int i = 0; i < batch.argumentCount(command); i++) {
      words.add(batch.copy(command, i, Integer.MAX_VALUE));
    }
    return new Call(database, protocol, isScripted, words);
  }

  /** Returns another command of the same caller. */
  public Call withArguments(List<byte[]> others) {
    return new Call(database, protocol, isScripted, others);
  }

  /** Returns an argument with one char per byte. */
  public String text(int argument) {
    return RespArrayBuilder.text(words.get(argument));
  }

  /** Returns the pattern by which a command on all keys selects them. */
  public String keyPattern() {
    String pattern = words.size() == 2 && text(0).equalsIgnoreCase("KEYS") ? text(1) : "*";
    for (int i = 2; i + 1 < words.size(); i += 2) {
      pattern = text(i).equalsIgnoreCase("MATCH") ? text(i + 1) : pattern;
    }
    return pattern;
  }

  /** Whether the two have the same reply and effect. */
  public boolean isSameAs(Call other) {
    boolean isSame =
        database == other.database
            && protocol == other.protocol
            && isScripted == other.isScripted
            && words.size() == other.words.size();
    for (int i = 0; isSame && i < words.size(); i++) {
      isSame = Arrays.equals(words.get(i), other.words.get(i));
    }
    return isSame;
  }

  public long argumentBytes() {
    long bytes = 0;
    for (byte[] word : words) {
      bytes += word.length;
    }
    return bytes;
  }

  /** Returns a new batch that holds only this command. */
  public CommandBatch toBatch() {
    CommandBatch batch = new CommandBatch();
    batch.addCommand(words);
    return batch;
  }

  public byte[] toResp() {
    return CommandText.ofBytes(words.toArray(byte[][]::new));
  }

  void addTo(RespArrayBuilder out) {
    out.add(database).add(protocol).add(isScripted).add(words.size());
    words.forEach(out::add);
  }

  static Call read(RespArrayBuilder.Reader in) {
    Call call = new Call(in.integer(), in.integer(), in.flag(), new ArrayList<>());
    for (int count = in.integer(); count > 0; count--) {
      call.words.add(in.word());
    }
    return call;
  }
}
