package io.vedette.store.script;

import java.util.EnumSet;
import java.util.Locale;
import java.util.Set;

/** A flag that a script declares in its shebang line or when it registers a function. */
public enum ScriptFlag {
  NO_WRITES,
  ALLOW_OOM,
  ALLOW_STALE,
  NO_CLUSTER,
  ALLOW_CROSS_SLOT_KEYS;

  private final String text = name().toLowerCase(Locale.ROOT).replace('_', '-');

  /** Returns the flag's name as written in scripts. */
  public String text() {
    return text;
  }

  /** The flag of this name, or null. */
  public static ScriptFlag of(String name) {
    for (ScriptFlag flag : values()) {
      if (flag.text.equals(name)) {
        return flag;
      }
    }
    return null;
  }

  public static Set<ScriptFlag> none() {
    return EnumSet.noneOf(ScriptFlag.class);
  }
}
