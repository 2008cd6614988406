package io.vedette.cli.lostwrites;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A lost write. Strings hold one byte per char.
 *
 * @param number its index in the file, from 0
 * @param notBeforeSeconds Unix time; negative if unknown
 * @param keys the arguments that are keys
 */
public record LostWrite(
    int number, long notBeforeSeconds, int database, List<String> arguments, List<String> keys) {
  public LostWrite {
    arguments = List.copyOf(arguments);
    keys = List.copyOf(keys);
  }

  /** Converts a command from a replication stream. A malformed command has no keys. */
  static LostWrite of(
      int number, long notBeforeSeconds, int database, CommandBatch batch, int command) {
    List<String> arguments = new ArrayList<>();
    for (int i = 0; i < batch.argumentCount(command); i++) {
      arguments.add(
          new String(batch.copy(command, i, Integer.MAX_VALUE), StandardCharsets.ISO_8859_1));
    }
    CommandSpec spec =
        CommandTable.standard()
            .find(batch.bytes(), batch.offset(command, 0), batch.length(command, 0));
    List<String> keys = new ArrayList<>();
    if (spec != null && !spec.keySpecs().isEmpty() && spec.accepts(arguments.size())) {
      for (int key : spec.keysIn(batch, command, 0)) {
        keys.add(arguments.get(key));
      }
    }
    return new LostWrite(number, notBeforeSeconds, database, arguments, keys);
  }

  /** Returns the keys, each prefixed with its database number. */
  List<String> places() {
    return keys.stream().map(key -> database + " " + key).toList();
  }
}
