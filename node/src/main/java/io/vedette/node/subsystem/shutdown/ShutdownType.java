package io.vedette.node.subsystem.shutdown;

import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;

/** Parses the shutdown options for a signal: {@code default}, or arguments of SHUTDOWN. */
public final class ShutdownType implements DirectiveType<ShutdownRequest> {
  private static final String DEFAULT = "default";
  private static final List<String> WORDS = List.of(DEFAULT, "save", "nosave", "now", "force");

  @Override
  public ShutdownRequest parse(List<String> arguments, ShutdownRequest current)
      throws InvalidValueException {
    Set<String> givenFlags = new TreeSet<>();
    for (String argument : arguments) {
      String word = argument.toLowerCase(Locale.ROOT);
      if (!WORDS.contains(word)) {
        throw new InvalidValueException(
            "argument(s) must be one of the following: " + String.join(", ", WORDS));
      }
      givenFlags.add(word);
    }
    if (givenFlags.contains("save") && givenFlags.contains("nosave")) {
      throw new InvalidValueException("save and nosave cannot be combined");
    }
    return new ShutdownRequest(
        givenFlags.contains("save"),
        givenFlags.contains("nosave"),
        givenFlags.contains("now"),
        givenFlags.contains("force"));
  }

  @Override
  public List<String> format(ShutdownRequest value) {
    List<String> words = new ArrayList<>();
    if (value.save()) {
      words.add("save");
    }
    if (value.noSave()) {
      words.add("nosave");
    }
    if (value.now()) {
      words.add("now");
    }
    if (value.force()) {
      words.add("force");
    }
    return words.isEmpty() ? List.of(DEFAULT) : words;
  }

  @Override
  public boolean allowsMultipleArguments() {
    return true;
  }
}
