package io.vedette.node.process;

import io.vedette.node.machine.OomScore;
import io.vedette.node.settings.ServerDirectives;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.logging.ServerLog;
import io.vedette.runtime.service.Service;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Integrates a standalone server with the operating system. It sets up its {@link Service}, and
 * updates the role shown in the log and the OOM score when the replication role changes.
 */
final class ServerEnvironment {
  final Service service;
  private final ConfigSet config;
  private final OomScore oomScore = new OomScore(Path.of("/proc/self/oom_score_adj"));

  ServerEnvironment(ConfigSet config) {
    this.config = config;
    this.service = new Service(config, config.get(ServerDirectives.DIR));
  }

  void openLog() throws ConfigException {
    ServerLog.setReplica(config.get(ServerDirectives.REPLICAOF).isPresent());
    config.onChange(ServerDirectives.REPLICAOF, master -> ServerLog.setReplica(master.isPresent()));
    service.openLog();
  }

  void onListening() throws IOException {
    try {
      adjustOomScore();
    } catch (InvalidValueException _) {
      // Already logged, and no reason to stop serving.
    }
    config.onApply(
        List.of(ServerDirectives.OOM_SCORE_ADJ, ServerDirectives.OOM_SCORE_ADJ_VALUES),
        this::adjustOomScore);
    config.onChange(ServerDirectives.REPLICAOF, _ -> roleChanged());
    service.onStarted();
  }

  private void roleChanged() {
    try {
      adjustOomScore();
    } catch (InvalidValueException _) {
      // Already logged.
    }
  }

  private synchronized void adjustOomScore() throws InvalidValueException {
    try {
      oomScore.adjust(
          config.get(ServerDirectives.OOM_SCORE_ADJ),
          config.get(ServerDirectives.OOM_SCORE_ADJ_VALUES),
          config.get(ServerDirectives.REPLICAOF).isPresent());
    } catch (IOException e) {
      log().warn("Could not set oom_score_adj: {}", e.getMessage());
      throw new InvalidValueException("Failed to set current oom_score_adj. Check server logs.");
    }
  }

  private static Logger log() {
    return LoggerFactory.getLogger("Server");
  }
}
