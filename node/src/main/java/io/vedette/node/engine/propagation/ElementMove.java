package io.vedette.node.engine.propagation;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Execution;
import io.vedette.store.type.list.ListValue;
import java.util.Set;

/**
 * The effect of LMOVE, SMOVE and their variants as one command for each of the two keys.
 *
 * @param remove takes the element from the source
 * @param add puts it into the destination
 */
public record ElementMove(byte[] remove, byte[] add) {
  public static final int SOURCE = 1;
  public static final int DESTINATION = 2;

  private static final int MEMBER = 3;
  private static final int FROM_END = 3;
  private static final int TO_END = 4;
  private static final Set<String> NAMES =
      Set.of("lmove", "blmove", "rpoplpush", "brpoplpush", "smove");

  public static boolean isMove(CommandSpec spec) {
    return NAMES.contains(spec.name());
  }

  /** Returns the effect of a command that has just moved an element. */
  public static ElementMove of(Execution x) {
    byte[] source = x.copy(SOURCE);
    byte[] destination = x.copy(DESTINATION);
    if (x.spec().name().equals("smove")) {
      return new ElementMove(
          new RespArrayBuilder().add("SREM").add(source).add(x.copy(MEMBER)).toBytes(),
          new RespArrayBuilder().add("SADD").add(destination).add(x.copy(MEMBER)).toBytes());
    }
    boolean namesEnds = x.spec().name().endsWith("lmove");
    boolean fromHead = namesEnds && x.is(FROM_END, "LEFT");
    boolean toHead = !namesEnds || x.is(TO_END, "LEFT");
    ListValue list = ListValue.KIND.of(x.db().peek(destination, 0, destination.length));
    byte[] element = list.texts(0, 1, !toHead)[0];
    return new ElementMove(
        new RespArrayBuilder().add(fromHead ? "LPOP" : "RPOP").add(source).toBytes(),
        new RespArrayBuilder()
            .add(toHead ? "LPUSH" : "RPUSH")
            .add(destination)
            .add(element)
            .toBytes());
  }
}
