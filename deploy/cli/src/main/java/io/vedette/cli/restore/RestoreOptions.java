package io.vedette.cli.restore;

import io.vedette.cli.importer.value.ModuleData;
import java.util.Optional;
import java.util.Set;

/**
 * The operator's choices for a restore.
 *
 * @param pattern selects the keys to restore; one char per byte
 * @param flags the options that are turned on
 */
public record RestoreOptions(Optional<String> pattern, Set<Flag> flags) {
  /** An option without a value. */
  public enum Flag {
    /** Delete the target's data, or its keys that match the pattern. */
    REPLACE,
    /** Restore the ACL users. */
    USERS,
    /** Restore the database-wide settings. */
    SETTINGS,
    /** Skip module data instead of failing. */
    SKIP_MODULES,
    /** Accept files that were saved during an unfinished restore. */
    ALLOW_PARTIAL,
    /** Continue if the data does not seem to fit, and accept evictions. */
    SKIP_MEMORY_CHECK
  }

  public RestoreOptions {
    flags = Set.copyOf(flags);
  }

  boolean has(Flag flag) {
    return flags.contains(flag);
  }

  ModuleData modules() {
    return new ModuleData(has(Flag.SKIP_MODULES), Set.of());
  }
}
