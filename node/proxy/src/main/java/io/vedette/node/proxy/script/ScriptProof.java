package io.vedette.node.proxy.script;

import io.vedette.lua.syntax.DeclaredKeysProof;
import io.vedette.lua.syntax.DeclaredKeysProof.KeyArguments;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.CommandError;
import io.vedette.store.script.ScriptHeader;
import java.util.Optional;
import java.util.Set;

/** Applies {@link DeclaredKeysProof} to a script, with the key positions of the command table. */
final class ScriptProof {
  /** A longer script stays unproven, because parsing it would stall the event loop. */
  static final int MAX_SOURCE_BYTES = 64 * 1024;

  private static final Set<String> WITHOUT_DATA = Set.of("time", "ping", "echo");

  private ScriptProof() {}

  static boolean holds(byte[] source) {
    try {
      return source.length <= MAX_SOURCE_BYTES
          && DeclaredKeysProof.holds(ScriptHeader.of(source).code(), ScriptProof::keysOf);
    } catch (CommandError _) {
      // The shard reports the invalid header.
      return false;
    }
  }

  private static Optional<KeyArguments> keysOf(String command) {
    byte[] name = RespArrayBuilder.bytes(command);
    CommandSpec spec = CommandTable.standard().find(name, 0, name.length);
    if (spec == null || spec.has(CommandFlag.MOVABLEKEYS) || spec.has(CommandFlag.PUBSUB)) {
      return Optional.empty();
    }
    if (spec.keySpecs().isEmpty()) {
      return WITHOUT_DATA.contains(spec.name()) ? Optional.of(KeyArguments.NONE) : Optional.empty();
    }
    return Optional.of(
        new KeyArguments(spec.firstKey(), spec.lastKeyIn(Integer.MAX_VALUE), spec.keyStep()));
  }
}
