package io.vedette.cli.importer.value;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.protocol.rdb.ModuleValue;
import io.vedette.protocol.rdb.RdbFormat;
import java.nio.ByteBuffer;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListMap;

/**
 * The policy for module data found on the source.
 *
 * @param isSkipped whether module data is skipped; otherwise it aborts the import
 * @param commands the commands of the source's modules, in lower case
 * @param skipped the first example of each type or command that has been skipped; thread-safe
 */
public record ModuleData(boolean isSkipped, Set<String> commands, Map<String, String> skipped) {
  public ModuleData(boolean isSkipped, Set<String> commands) {
    this(isSkipped, commands, new ConcurrentSkipListMap<>());
  }

  /** Asks a server for its modules' commands; one that refuses is assumed to have none. */
  public static ModuleData of(ReconnectingClient server, boolean isSkipped) {
    Set<String> commands = new HashSet<>();
    for (Reply command : server.call("COMMAND").items()) {
      if (command.items().get(2).items().stream().anyMatch(flag -> flag.is("module"))) {
        commands.add(command.items().getFirst().text().toLowerCase(Locale.ROOT));
      }
    }
    return new ModuleData(isSkipped, commands);
  }

  /**
   * Returns whether a DUMP payload is a module's value, which is skipped.
   *
   * @throws ClusterException if it is one and module data is not skipped
   */
  public boolean skipsValue(byte[] key, byte[] payload) {
    if (payload[0] != RdbFormat.TYPE_MODULE) {
      return false;
    }
    // The module ID follows the type byte and the prefix byte of a 64-bit length.
    String module = ModuleValue.name(ByteBuffer.wrap(payload).getLong(2));
    if (!skipped.containsKey(module)) {
      String name = Latin1.quoted(Latin1.text(key));
      checkSkipped("key " + name + " holds a value of module '" + module + "'");
      skipped.put(module, "the values of module '" + module + "', such as key " + name);
    }
    return true;
  }

  /**
   * Returns whether a command is a module's, which is skipped.
   *
   * @throws ClusterException if it is one and module data is not skipped
   */
  public boolean skipsCommand(String name) {
    if (commands.contains(name)) {
      checkSkipped("the source executed the module command " + name);
      skipped.putIfAbsent(name, "the writes of the module command " + name);
    }
    return commands.contains(name);
  }

  /** Throws an error that begins with the finding, unless module data is skipped. */
  public void checkSkipped(String finding) {
    if (!isSkipped) {
      throw new ClusterException(finding + "; use --skip-modules to skip module data");
    }
  }
}
