package io.vedette.store.script;

import io.vedette.store.command.CommandError;
import java.util.Arrays;
import java.util.List;

/**
 * The first line of a library: {@code #!lua name=...}.
 *
 * @param engine the engine name as written
 * @param code the library without that line; the line break stays, to preserve line numbers
 */
public record LibraryHeader(String engine, String name, byte[] code) {
  private static final String NAME = "name=";

  /** Reads the first line. */
  public static LibraryHeader of(byte[] source) {
    if (source.length < 2 || source[0] != '#' || source[1] != '!') {
      throw new CommandError("ERR Missing library metadata");
    }
    int end = ScriptHeader.lineEnd(source);
    if (end < 0) {
      throw new CommandError("ERR Invalid library metadata");
    }
    List<String> words = ScriptHeader.words(source, end, "ERR Invalid library metadata");
    String name = null;
    for (String word : words.subList(1, words.size())) {
      if (!word.regionMatches(true, 0, NAME, 0, NAME.length())) {
        throw new CommandError("ERR Invalid metadata value given: " + word);
      }
      if (name != null) {
        throw new CommandError(
            "ERR Invalid metadata value, name argument was given multiple times");
      }
      name = word.substring(NAME.length());
    }
    if (name == null) {
      throw new CommandError("ERR Library name was not given");
    }
    return new LibraryHeader(
        words.getFirst().substring(2), name, Arrays.copyOfRange(source, end, source.length));
  }

  /** Throws if the name is not valid for a library or function. */
  public static void checkName(String name) {
    if (!isName(name)) {
      throw new CommandError("ERR " + BAD_NAME);
    }
  }

  public static final String BAD_NAME =
      "Library names can only contain letters, numbers, or underscores(_) and must be at least one"
          + " character long";

  public static boolean isName(String name) {
    return !name.isEmpty()
        && name.chars()
            .allMatch(c ->
                c >= 'a' && c <= 'z' || c >= 'A' && c <= 'Z' || c >= '0' && c <= '9' || c == '_');
  }
}
