package io.vedette.node.subsystem.script;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.ScriptGate;
import io.vedette.store.keyspace.scripts.Sha1;
import java.util.Set;

/**
 * Refuses the scripts and functions that have just caused a failover. Read-only calls pass, because
 * they can be killed.
 *
 * @param names SHAs and function names, as {@link ScriptWatchdog#scriptName} returns them
 */
record RefusedScripts(CommandTable table, Set<String> names) implements ScriptGate {
  private static final Refusal REFUSAL =
      Refusal.of(
          ErrorCode.BUSY,
          "This script has exceeded script-timeout-ms or its memory on the previous master, and is"
              + " refused until that copy has resynced. Check it for an endless loop.");

  @Override
  public Refusal refusal(CommandSpec spec, CommandBatch batch, int command) {
    ScriptCommand call = ScriptCommand.of(table, spec, batch, command);
    if (call == null) {
      return null;
    }
    byte[] script = call.script();
    String name =
        switch (call.spec().name()) {
          case "eval" -> Sha1.hex(script, 0, script.length);
          case "evalsha", "fcall" -> ScriptWatchdog.shorten(RespArrayBuilder.text(script));
          default -> null;
        };
    return names.stream().anyMatch(it -> it.equalsIgnoreCase(name)) ? REFUSAL : null;
  }
}
