package io.vedette.cli.importer;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Reply;
import io.vedette.protocol.rdb.ModuleValue;
import io.vedette.protocol.rdb.RdbFormat;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;

/**
 * The policy for module data found on the source.
 *
 * @param isSkipped whether module data is skipped; otherwise it aborts the import
 * @param commands the commands of the source's modules, in lower case
 */
record ModuleData(boolean isSkipped, Set<String> commands) {
  private static final String ADVICE = "; use --skip-modules to skip module data";

  /** Asks a server for its modules' commands; one that does not tell is taken to have none. */
  static ModuleData of(SourceServer server, boolean isSkipped) {
    Set<String> commands = new HashSet<>();
    for (Reply command : server.ask("COMMAND").items()) {
      if (command.items().get(2).items().stream().anyMatch(flag -> flag.is("module"))) {
        commands.add(command.items().getFirst().text().toLowerCase(Locale.ROOT));
      }
    }
    return new ModuleData(isSkipped, commands);
  }

  /**
   * Whether a payload of DUMP is a module's, and left out.
   *
   * @throws ClusterException if it is one that must not be
   */
  boolean skipsValue(byte[] key, byte[] payload) {
    if (payload[0] == RdbFormat.TYPE_MODULE && !isSkipped) {
      // The type, the mark of a number of 64 bits, then the module's id.
      String module = ModuleValue.name(ByteBuffer.wrap(payload).getLong(2));
      throw new ClusterException(
          "key '"
              + new String(key, StandardCharsets.UTF_8)
              + "' holds a value of module '"
              + module
              + "'"
              + ADVICE);
    }
    return payload[0] == RdbFormat.TYPE_MODULE;
  }

  /** The same of a command. */
  boolean skipsCommand(String name) {
    if (commands.contains(name) && !isSkipped) {
      throw new ClusterException("the source executed the module command " + name + ADVICE);
    }
    return commands.contains(name);
  }
}
