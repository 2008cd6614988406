package io.vedette.node.subsystem.transaction.message;

import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.List;

/** What a coordinator asks a shard to do with a transaction's private versions of its keys. */
public sealed interface Action {

  /**
   * Executes a command. The result is {@link ActionResult.Executed}.
   *
   * @param inputs the other shards' keys that the command uses
   * @param isPredicted whether the script has not issued the command yet, so that it may be skipped
   */
  record Execute(Call call, List<KeyValue> inputs, boolean isPredicted) implements Action {
    public Execute(Call call) {
      this(call, List.of(), false);
    }
  }

  /**
   * Reads a key. The result is {@link ActionResult.Fetched}.
   *
   * @param maxBytes the size in memory above which a stub replaces the value
   */
  record Fetch(DatabaseKey key, long maxBytes) implements Action {}

  /** Applies the effect of a command that another shard has executed. */
  record Apply(Operation operation) implements Action {}

  /** Discards all private versions, because they include mispredicted commands. */
  record Reset() implements Action {}

  default void addTo(RespArrayBuilder out) {
    switch (this) {
      case Execute(Call call, List<KeyValue> inputs, boolean isPredicted) -> {
        call.addTo(out.add(isPredicted ? "p" : "x"));
        out.add(inputs.size());
        inputs.forEach(value -> value.addTo(out.add(value.key().database())));
      }
      case Fetch(DatabaseKey key, long maxBytes) ->
          out.add("f").add(key.database()).add(key.name()).add(maxBytes);
      case Apply(Operation operation) -> operation.addTo(out.add("a"));
      case Reset() -> out.add("r");
    }
  }

  /** Reads what {@link #addTo} wrote. */
  static Action read(RespArrayBuilder.Reader in) {
    String type = in.text();
    return switch (type) {
      case "x", "p" -> {
        Call call = Call.read(in);
        List<KeyValue> inputs = new ArrayList<>();
        for (int count = in.integer(); count > 0; count--) {
          inputs.add(KeyValue.read(in.integer(), in));
        }
        yield new Execute(call, inputs, type.equals("p"));
      }
      case "f" -> new Fetch(new DatabaseKey(in.integer(), in.text()), in.number());
      case "a" -> new Apply(Operation.read(in));
      case "r" -> new Reset();
      default -> throw new IllegalArgumentException("unknown action");
    };
  }
}
