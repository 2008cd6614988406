package io.vedette.store.script;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The proven functions of a master, as it reports them to proxies.
 *
 * @param functions the access of each, by its registered name
 */
public record FunctionReport(Map<String, ScriptAccess> functions) {
  public static final FunctionReport EMPTY = new FunctionReport(Map.of());

  private static final String PUBLISHES = "+";

  public static FunctionReport parse(String text) {
    Map<String, ScriptAccess> functions = new LinkedHashMap<>();
    for (String name : text.split(" ")) {
      if (name.startsWith(PUBLISHES)) {
        functions.put(name.substring(1), ScriptAccess.DECLARED_KEYS_AND_CHANNELS);
      } else if (!name.isEmpty()) {
        functions.put(name, ScriptAccess.DECLARED_KEYS);
      }
    }
    return new FunctionReport(functions);
  }

  /** Lists the names, with a plus sign before those that may publish. */
  public String toText() {
    return functions.keySet().stream()
        .sorted()
        .map(name -> accessOf(name) == ScriptAccess.DECLARED_KEYS ? name : PUBLISHES + name)
        .collect(Collectors.joining(" "));
  }

  public ScriptAccess accessOf(String function) {
    return functions.getOrDefault(function, ScriptAccess.ANY);
  }

  /** Whether a function is gone or can use more than an earlier report has stated. */
  public boolean revokes(FunctionReport earlier) {
    return earlier.functions.keySet().stream()
        .anyMatch(name -> accessOf(name).compareTo(earlier.accessOf(name)) > 0);
  }
}
