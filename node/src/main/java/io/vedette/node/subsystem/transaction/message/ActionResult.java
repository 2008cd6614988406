package io.vedette.node.subsystem.transaction.message;

import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import java.util.ArrayList;
import java.util.List;

/** The result of an {@link Action}. */
public sealed interface ActionResult {

  /**
   * A command has run.
   *
   * @param hasChanges whether it has changed data or published a message. If not, the effects are
   *     only expired keys and keyspace events.
   * @param missing the keys that it needs and does not have. If there are any, the reply is void.
   */
  record Executed(
      byte[] reply, List<CommitEffect> effects, boolean hasChanges, List<DatabaseKey> missing)
      implements ActionResult {

    /** Returns the result of a command that has no effect. */
    public static Executed replying(byte[] reply) {
      return new Executed(reply, List.of(), false, List.of());
    }
  }

  /**
   * The content of a key.
   *
   * @param omittedBytes 0 if the value is complete. Otherwise it is a stub, which has only the
   *     type, the expiry and the names of consumer groups, and this is the size of the real value.
   */
  record Fetched(KeyValue value, long omittedBytes) implements ActionResult {
    public boolean isStub() {
      return omittedBytes > 0;
    }
  }

  /** The action returns nothing, or was a prediction that the participant skipped. */
  record None() implements ActionResult {}

  default void addTo(RespArrayBuilder out) {
    switch (this) {
      case Executed result -> {
        out.add("x").add(result.reply).add(result.effects.size());
        result.effects.forEach(effect -> effect.addTo(out));
        out.add(result.hasChanges).add(result.missing.size());
        result.missing.forEach(key -> out.add(key.database()).add(key.name()));
      }
      case Fetched(KeyValue value, long omittedBytes) ->
          value.addTo(out.add("f").add(value.key().database())).add(omittedBytes);
      case None() -> out.add("n");
    }
  }

  /** Returns the approximate size in a message. */
  default long payloadBytes() {
    return switch (this) {
      case Executed result -> {
        long bytes = result.reply.length;
        for (CommitEffect effect : result.effects) {
          bytes += effect.operation().commands().length;
        }
        yield bytes;
      }
      case Fetched result -> result.value.payload().length;
      case None() -> 0;
    };
  }

  /** Reads what {@link #addTo} wrote. */
  static ActionResult read(RespArrayBuilder.Reader in) {
    return switch (in.text()) {
      case "x" -> {
        byte[] reply = in.word();
        List<CommitEffect> effects = new ArrayList<>();
        for (int count = in.integer(); count > 0; count--) {
          effects.add(CommitEffect.read(in));
        }
        Executed result = new Executed(reply, effects, in.flag(), new ArrayList<>());
        for (int count = in.integer(); count > 0; count--) {
          result.missing.add(new DatabaseKey(in.integer(), in.text()));
        }
        yield result;
      }
      case "f" -> new Fetched(KeyValue.read(in.integer(), in), in.number());
      case "n" -> new None();
      default -> throw new IllegalArgumentException("unknown result");
    };
  }
}
