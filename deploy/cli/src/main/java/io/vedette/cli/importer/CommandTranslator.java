package io.vedette.cli.importer;

import io.vedette.protocol.command.UnsupportedCommands;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Translates a command from the source's replication stream into client commands with the same
 * effect on the target.
 */
final class CommandTranslator {
  private static final int KEY = 1;
  private static final int PAYLOAD = 3;
  private static final byte[] DELETE = SnapshotImport.word("DEL");
  private static final byte[] COPY = SnapshotImport.word("COPY");

  private final ModuleData modules;
  private final Consumer<byte[][]> out;

  CommandTranslator(ModuleData modules, Consumer<byte[][]> out) {
    this.modules = modules;
    this.out = out;
  }

  static String lowerCase(byte[] word) {
    return new String(word, StandardCharsets.ISO_8859_1).toLowerCase(Locale.ROOT);
  }

  /**
   * @param name the first word, in lower case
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
    } else if (!modules.skipsCommand(name) && !UnsupportedCommands.isPassedOver(name)) {
      send(words);
    }
  }

  /** Masters leave options in that have done their work, and that clients must not give. */
  private void addOrTrim(byte[][] words) {
    List<byte[]> all = Arrays.asList(words);
    List<byte[]> kept = new ArrayList<>(all.subList(0, KEY + 1));
    for (int at = KEY + 1; at < words.length; ) {
      String word = lowerCase(words[at]);
      if (word.equals("*")) {
        // No id was given out: the master had this entry of the producer already.
        return;
      }
      int length =
          switch (word) {
            case "nomkstream", "keepref", "delref", "acked" -> 1;
            case "limit", "idmpauto" -> 2;
            case "idmp" -> 3;
            case "maxlen", "minid" -> Set.of("=", "~").contains(lowerCase(words[at + 1])) ? 3 : 2;
            default -> words.length - at;
          };
      if (!word.equals("limit") && !word.startsWith("idmp")) {
        kept.addAll(all.subList(at, at + length));
      }
      at += length;
    }
    send(kept.toArray(byte[][]::new));
  }

  private void send(byte[]... words) {
    out.accept(words);
  }
}
