package io.vedette.cli.importer.replication;

import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.value.ModuleData;
import io.vedette.store.type.stream.command.ContentId;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Translates a command from the source's replication stream into client commands with the same
 * effect on the target.
 */
final class CommandTranslator {
  private static final int KEY = 1;
  private static final int PAYLOAD = 3;
  private static final byte[] DELETE = Latin1.bytes("DEL");
  private static final byte[] COPY = Latin1.bytes("COPY");
  private static final byte[] RECORD_MESSAGE = Latin1.bytes("XIDMPRECORD");
  private static final byte[] REPLACE = Latin1.bytes("REPLACE");

  private final ModuleData modules;
  private final Consumer<byte[][]> out;

  CommandTranslator(ModuleData modules, Consumer<byte[][]> out) {
    this.modules = modules;
    this.out = out;
  }

  /**
   * @param name the command's name in lower case
   */
  void translate(String name, byte[][] words) {
    if (name.equals("xadd") || name.equals("xtrim")) {
      addOrTrim(words);
    } else if (name.equals("restore") && modules.skipsValue(words[KEY], words[PAYLOAD])) {
      send(DELETE, words[KEY]);
    } else if (modules.isSkipped() && (name.equals("rename") || name.equals("renamenx"))) {
      // RENAME would fail on a key that was left out.
      send(DELETE, words[KEY + 1]);
      send(COPY, words[KEY], words[KEY + 1]);
      send(DELETE, words[KEY]);
    } else if (name.equals("function")) {
      function(words);
    } else if (!modules.skipsCommand(name)) {
      send(words);
    }
  }

  /** Makes FUNCTION LOAD and FUNCTION RESTORE idempotent, so that they can be retried. */
  private void function(byte[][] words) {
    String subcommand = Latin1.lowerCase(words[1]);
    if (subcommand.equals("load")) {
      send(words[0], words[1], REPLACE, words[words.length - 1]);
    } else if (subcommand.equals("restore")
        && !Latin1.lowerCase(words[words.length - 1]).equals("flush")) {
      send(words[0], words[1], words[2], REPLACE);
    } else {
      send(words);
    }
  }

  /**
   * Removes options that a master has already applied, and that the target would reject. The
   * message of an idempotent producer is recorded separately, because its entry has an explicit ID.
   */
  private void addOrTrim(byte[][] words) {
    List<byte[]> all = Arrays.asList(words);
    List<byte[]> kept = new ArrayList<>(all.subList(0, KEY + 1));
    List<byte[]> producer = List.of();
    List<byte[]> entry = List.of();
    for (int at = KEY + 1; at < words.length; ) {
      String word = Latin1.lowerCase(words[at]);
      if (word.equals("*")) {
        // No ID was assigned, because the master already had this producer's entry.
        return;
      }
      int length =
          switch (word) {
            case "nomkstream", "keepref", "delref", "acked" -> 1;
            case "limit", "idmpauto" -> 2;
            case "idmp" -> 3;
            case "maxlen", "minid" ->
                Set.of("=", "~").contains(Latin1.lowerCase(words[at + 1])) ? 3 : 2;
            default -> words.length - at;
          };
      if (word.startsWith("idmp")) {
        producer = all.subList(at + 1, at + length);
      } else if (!word.equals("limit")) {
        entry = all.subList(at, at + length);
        kept.addAll(entry);
      }
      at += length;
    }
    send(kept.toArray(byte[][]::new));
    if (!producer.isEmpty()) {
      byte[] message =
          producer.size() > 1 ? producer.getLast() : ContentId.of(entry.subList(1, entry.size()));
      send(RECORD_MESSAGE, words[KEY], producer.getFirst(), message, entry.getFirst());
    }
  }

  private void send(byte[]... words) {
    out.accept(words);
  }
}
