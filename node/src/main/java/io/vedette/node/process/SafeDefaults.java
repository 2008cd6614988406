package io.vedette.node.process;

import io.vedette.node.subsystem.aof.AofDirectives;
import io.vedette.node.subsystem.confirm.ConfirmDirectives;
import io.vedette.node.subsystem.replication.ReplicationDirectives;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.runtime.config.ConfigSet;

/**
 * Makes the settings that {@code up} and {@code init} write a node's defaults, if its database was
 * created with them. The topology decides this, so a node with an empty directory agrees with the
 * others, and an upgrade changes nothing.
 */
final class SafeDefaults {
  private SafeDefaults() {}

  /** Call it before a copy starts. */
  static void apply(ConfigSet config, SentinelGroup group) {
    if (group.hasSafeDefaults()) {
      config.setDefault(AofDirectives.APPENDONLY, true);
      config.setDefault(ConfirmDirectives.WRITES, ConfirmPolicy.IN_SYNC);
      config.setDefault(ReplicationDirectives.REPL_BACKLOG_SHARED, true);
    }
  }
}
