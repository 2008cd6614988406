package io.vedette.store.script;

import io.vedette.runtime.config.ConfigTokenizer;
import io.vedette.store.command.CommandError;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.List;
import java.util.Set;

/**
 * The parsed shebang ({@code #!}) line of a script, which declares the engine and the flags.
 *
 * @param flags null if the script declares nothing; each of its commands is then checked separately
 * @param code the script without the shebang line; the line break stays, to preserve line numbers
 */
public record ScriptHeader(Set<ScriptFlag> flags, byte[] code) {
  private static final String ENGINE = "#!lua";
  private static final String FLAGS = "flags=";

  /** Reads a script of EVAL. */
  public static ScriptHeader of(byte[] source) {
    if (source.length < 2 || source[0] != '#' || source[1] != '!') {
      return new ScriptHeader(null, source);
    }
    int end = lineEnd(source);
    if (end < 0) {
      throw new CommandError("ERR Invalid script shebang");
    }
    List<String> words = words(source, end, "ERR Invalid engine in script shebang");
    if (!words.getFirst().equals(ENGINE)) {
      throw new CommandError("ERR Unexpected engine in script shebang: " + words.getFirst());
    }
    Set<ScriptFlag> flags = ScriptFlag.none();
    for (String word : words.subList(1, words.size())) {
      if (!word.startsWith(FLAGS)) {
        throw new CommandError("ERR Unknown lua shebang option: " + word);
      }
      String names = word.substring(FLAGS.length());
      for (String name : names.isEmpty() ? new String[0] : names.split(",", -1)) {
        ScriptFlag flag = ScriptFlag.of(name);
        if (flag == null) {
          throw new CommandError("ERR Unexpected flag in script shebang: " + name);
        }
        flags.add(flag);
      }
    }
    return new ScriptHeader(flags, Arrays.copyOfRange(source, end, source.length));
  }

  /** Where the first line ends; negative if it does not. */
  static int lineEnd(byte[] source) {
    for (int i = 0; i < source.length && source[i] != 0; i++) {
      if (source[i] == '\n') {
        return i;
      }
    }
    return -1;
  }

  /** The words of the first line, at least one; an error if quotes in it do not match. */
  static List<String> words(byte[] source, int end, String error) {
    return ConfigTokenizer.split(new String(source, 0, end, StandardCharsets.ISO_8859_1))
        .orElseThrow(() -> new CommandError(error));
  }
}
