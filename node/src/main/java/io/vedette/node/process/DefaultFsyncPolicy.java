package io.vedette.node.process;

import io.vedette.node.subsystem.aof.AofDirectives;
import io.vedette.node.subsystem.aof.FsyncPolicy;
import io.vedette.node.subsystem.confirm.ConfirmDirectives;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.runtime.config.ConfigSet;

/**
 * Makes {@code appendfsync always} a node's default while it confirms writes. Below feature level
 * 6, the fsyncs would cost time without protecting an election. Thread-safe.
 */
final class DefaultFsyncPolicy {
  private final ConfigSet config;
  private volatile boolean isSupported;

  DefaultFsyncPolicy(ConfigSet config) {
    this.config = config;
    config.onChange(ConfirmDirectives.WRITES, _ -> update());
  }

  void onFeatureLevel(FeatureLevel level) {
    isSupported = level.isAtLeast(FeatureLevel.RELEASE_0_11);
    update();
  }

  private void update() {
    synchronized (config) {
      boolean isAlways = isSupported && config.get(ConfirmDirectives.WRITES) != ConfirmPolicy.NO;
      config.setDefault(
          AofDirectives.APPENDFSYNC, isAlways ? FsyncPolicy.ALWAYS : FsyncPolicy.EVERYSEC);
    }
  }
}
