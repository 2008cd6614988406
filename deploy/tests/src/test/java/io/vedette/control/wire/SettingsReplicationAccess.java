package io.vedette.control.wire;

import java.util.List;

/**
 * Gives the cluster simulation access to the package-private constructor of {@link
 * SettingsReplication}.
 */
public final class SettingsReplicationAccess {
  private SettingsReplicationAccess() {}

  /** Returns an instance that has no peers. */
  public static SettingsReplication unconnected() {
    return new SettingsReplication(0, Runnable::run, (_, _) -> {}, List::of);
  }
}
