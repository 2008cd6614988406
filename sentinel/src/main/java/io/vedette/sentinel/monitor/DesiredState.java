package io.vedette.sentinel.monitor;

import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.sentinel.config.SentinelConfig;
import java.util.Map;

/**
 * The replica count and the leaving nodes according to the database's runtime settings. The
 * sentinel's configuration applies until these settings are changed.
 */
public final class DesiredState {
  private final SentinelConfig config;
  private int replicas;
  private LeavingNodes leaving = LeavingNodes.NONE;

  DesiredState(SentinelConfig config) {
    this.config = config;
    this.replicas = config.replicas();
  }

  /**
   * These settings hold.
   *
   * @param settings the values by their names
   */
  public void applySettings(Map<String, String> settings) {
    replicas = number(settings.getOrDefault(DatabaseSize.REPLICAS, ""), config.replicas());
    leaving = LeavingNodes.parse(settings.getOrDefault(LeavingNodes.SETTING, ""));
  }

  private static int number(String text, int otherwise) {
    try {
      int number = Integer.parseInt(text);
      return number < 0 || number > DatabaseSize.MAX_REPLICAS ? otherwise : number;
    } catch (NumberFormatException e) {
      return otherwise;
    }
  }

  /** That each shard shall have. */
  public int replicas() {
    return replicas;
  }

  /** Nodes that are to be rid of their copies. */
  public LeavingNodes leaving() {
    return leaving;
  }
}
