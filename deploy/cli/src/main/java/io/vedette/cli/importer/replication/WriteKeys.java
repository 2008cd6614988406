package io.vedette.cli.importer.replication;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.replication.StaleKeys.Key;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.command.KeyPosition;
import io.vedette.protocol.command.KeySpec;
import io.vedette.protocol.resp.CommandBatch;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/**
 * The keys of a write command.
 *
 * @param all the keys that it reads or writes
 * @param written the keys that it may change
 * @param overwrites whether the result is independent of the keys' previous values and TTLs
 */
record WriteKeys(List<Key> all, List<Key> written, boolean overwrites) {
  /** Finds the keys of a command in the command table; empty if the command is unknown. */
  static Optional<WriteKeys> of(int database, String name, byte[][] command) {
    CommandSpec spec = CommandTable.standard().find(name);
    if (spec != null && spec.isContainer() && command.length > 1) {
      spec = spec.subcommand(command[1], 0, command[1].length);
    }
    if (spec == null) {
      return Optional.empty();
    }
    List<Key> all = new ArrayList<>(2);
    List<Key> written = new ArrayList<>(2);
    for (KeySpec keys : spec.has(CommandFlag.PUBLISHES) ? List.<KeySpec>of() : spec.keySpecs()) {
      for (int index : indexes(keys.place(), command)) {
        all.add(new Key(database, Latin1.text(command[index])));
        // XREADGROUP declares its only keys read-only, but changes their groups.
        if (!keys.flags().contains("RO") || spec.keySpecs().size() == 1) {
          written.add(all.getLast());
        }
      }
    }
    if (name.equals("move")) {
      all.add(new Key(Integer.parseInt(Latin1.text(command[2])), all.getFirst().name()));
      written.add(all.getLast());
    } else if (name.equals("copy")) {
      for (int i = 3; i + 1 < command.length; i++) {
        if (Latin1.lowerCase(command[i]).equals("db")) {
          all.set(1, new Key(Integer.parseInt(Latin1.text(command[i + 1])), all.get(1).name()));
          written.set(0, all.get(1));
        }
      }
    }
    return Optional.of(new WriteKeys(all, written, overwrites(name, command)));
  }

  private static int[] indexes(KeyPosition position, byte[][] command) {
    if (position instanceof KeyPosition.Range range && range.first() == range.last()) {
      return new int[] {range.first()};
    }
    CommandBatch batch = new CommandBatch();
    batch.addCommand(Arrays.asList(command));
    return position.in(batch, 0, 0);
  }

  private static boolean overwrites(String name, byte[][] command) {
    return switch (name) {
      case "del", "unlink", "mset" -> true;
      case "set" -> command.length == 3;
      default -> false;
    };
  }
}
