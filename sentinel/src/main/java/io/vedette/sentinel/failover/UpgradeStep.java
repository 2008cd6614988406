package io.vedette.sentinel.failover;

import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.sentinel.config.AgreedSetting;

/** An operator's step of a rolling upgrade. */
public enum UpgradeStep {
  /** Prevents a raise of the feature level, so that a rollback stays possible. */
  HOLD,
  /** Allows a raise of the feature level. */
  FINISH,
  /** Adds the sentinels' defaults of a new database, where no value is set. */
  DEFAULTS,
  /** Makes the shards redirect the keys that they do not own. It deletes and hides no key. */
  REDIRECTS,

  /** Limits the run time of scripts as in a new database. */
  SCRIPTS;

  SentinelGroup applyTo(SentinelGroup group) {
    return switch (this) {
      case HOLD -> group.withUpgradeHeld(true);
      case FINISH -> group.withUpgradeHeld(false);
      case DEFAULTS -> AgreedSetting.withDefaults(group);
      case SCRIPTS -> AgreedSetting.withScriptTimeout(group);
      case REDIRECTS -> group.withRedirects();
    };
  }
}
