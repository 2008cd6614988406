package io.vedette.store.script;

import io.vedette.lua.proof.CommandSite;
import io.vedette.lua.proof.DeclaredKeysProof;
import io.vedette.lua.proof.Operand;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.command.KeyPosition;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.CommandError;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Checks the commands that {@link DeclaredKeysProof} finds against the command table. */
public final class ScriptProof {
  /** Longer code stays unproven, because parsing it would stall the event loop. */
  public static final int MAX_SOURCE_BYTES = 64 * 1024;

  private static final ScriptProof UNPROVEN = new ScriptProof(ScriptAccess.ANY, List.of());
  private static final Set<String> WITHOUT_DATA = Set.of("time", "ping", "echo");
  private static final int KEY_COUNT_INDEX = 2;
  private static final int MAX_CLIENT_NAMED_COMMANDS = 64;

  /** A command whose name is {@code ARGV[position]}. */
  private record ClientNamedCommand(int position, CommandSite site) {}

  private final ScriptAccess ofFixedCommands;
  private final List<ClientNamedCommand> clientNamed;

  private ScriptProof(ScriptAccess ofFixedCommands, List<ClientNamedCommand> clientNamed) {
    this.ofFixedCommands = ofFixedCommands;
    this.clientNamed = clientNamed;
  }

  public static ScriptProof ofScript(byte[] source) {
    try {
      return source.length > MAX_SOURCE_BYTES
          ? UNPROVEN
          : of(DeclaredKeysProof.ofScript(ScriptHeader.of(source).code()));
    } catch (CommandError _) {
      // The shard reports the invalid header.
      return UNPROVEN;
    }
  }

  /** Returns the access of each function of a loaded library, by its registered name. */
  public static Function<String, ScriptAccess> ofLibrary(byte[] source) {
    if (source.length > MAX_SOURCE_BYTES) {
      return _ -> ScriptAccess.ANY;
    }
    return DeclaredKeysProof.ofLibrary(LibraryHeader.of(source).code())
        .andThen(sites ->
            sites.stream()
                .map(ScriptProof::accessOfFixed)
                .reduce(ScriptAccess.DECLARED_KEYS, ScriptAccess::union));
  }

  private static ScriptProof of(List<CommandSite> sites) {
    ScriptAccess access = ScriptAccess.DECLARED_KEYS;
    List<ClientNamedCommand> clientNamed = new ArrayList<>();
    for (CommandSite site : sites) {
      if (site.argument(0) instanceof Operand.ClientArgument(int position)) {
        clientNamed.add(new ClientNamedCommand(position, site));
      } else {
        access = access.union(accessOfFixed(site));
      }
    }
    return access == ScriptAccess.ANY || clientNamed.size() > MAX_CLIENT_NAMED_COMMANDS
        ? UNPROVEN
        : new ScriptProof(access, clientNamed);
  }

  /** Returns what the script can use with the arguments of this EVAL or EVALSHA. */
  public ScriptAccess accessOf(CommandBatch batch, int command) {
    if (clientNamed.isEmpty()) {
      return ofFixedCommands;
    }
    int keys =
        countIn(
            batch.bytes(),
            batch.offset(command, KEY_COUNT_INDEX),
            batch.length(command, KEY_COUNT_INDEX));
    // The bytes of a large argument are not in the batch.
    if (keys < 0 || batch.largeArgument(command) > 0) {
      return ScriptAccess.ANY;
    }
    ScriptAccess access = ofFixedCommands;
    for (int i = 0; i < clientNamed.size(); i++) {
      ClientNamedCommand named = clientNamed.get(i);
      if (named.position < 1
          || named.position >= batch.argumentCount(command) - KEY_COUNT_INDEX - keys) {
        return ScriptAccess.ANY;
      }
      int at = KEY_COUNT_INDEX + keys + named.position;
      CommandSpec spec =
          CommandTable.standard()
              .find(batch.bytes(), batch.offset(command, at), batch.length(command, at));
      access = access.union(accessOfCommand(spec, named.site));
    }
    return access;
  }

  private static ScriptAccess accessOfFixed(CommandSite site) {
    byte[] name = literalAt(site, 0);
    return accessOfCommand(CommandTable.standard().find(name, 0, name.length), site);
  }

  private static ScriptAccess accessOfCommand(CommandSpec spec, CommandSite site) {
    if (spec == null || spec.isInternal() || spec.runsScript()) {
      return ScriptAccess.ANY;
    }
    if (spec.isContainer()) {
      byte[] name = literalAt(site, 1);
      return accessOfCommand(spec.subcommand(name, 0, name.length), site);
    }
    if (spec.has(CommandFlag.PUBSUB)) {
      return spec.has(CommandFlag.PUBLISHES)
          ? ScriptAccess.DECLARED_KEYS_AND_CHANNELS
          : ScriptAccess.ANY;
    }
    boolean isProven = !spec.keySpecs().isEmpty() || WITHOUT_DATA.contains(spec.name());
    for (int i = 0; i < spec.keySpecs().size(); i++) {
      isProven &= hasDeclaredKeys(site, spec.keySpecs().get(i).place());
    }
    return isProven ? ScriptAccess.DECLARED_KEYS : ScriptAccess.ANY;
  }

  private static boolean hasDeclaredKeys(CommandSite site, KeyPosition position) {
    return switch (position) {
      case KeyPosition.Range(int first, int last, int step) ->
          site.hasDeclaredKeysAt(first, last < 0 ? Integer.MAX_VALUE : last, step);
      case KeyPosition.Counted(int countAt, int step) -> {
        byte[] text = literalAt(site, countAt);
        int count = countIn(text, 0, text.length);
        yield site.hasDeclaredKeysAt(
            countAt + 1, count < 0 ? Integer.MAX_VALUE : countAt + count * step, step);
      }
      default -> false;
    };
  }

  /** Returns the text of an argument; empty unless it is a constant. */
  private static byte[] literalAt(CommandSite site, int index) {
    return RespArrayBuilder.bytes(
        site.argument(index) instanceof Operand.Literal(String text) ? text : "");
  }

  /** Parses a number of keys; -1 if it is invalid or so large that an index could overflow. */
  private static int countIn(byte[] bytes, int offset, int length) {
    long count = Decimal.isLong(bytes, offset, length) ? Decimal.parse(bytes, offset, length) : -1;
    return count < 0 || count > Short.MAX_VALUE ? -1 : (int) count;
  }
}
