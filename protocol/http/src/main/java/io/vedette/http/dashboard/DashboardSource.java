package io.vedette.http.dashboard;

import io.vedette.http.WebResponse;
import java.util.concurrent.CompletionStage;

/**
 * Supplies the dashboard's data and performs its actions. Implementations must be thread-safe and
 * must not block.
 */
public interface DashboardSource {
  /** Returns the database's status as JSON. */
  CompletionStage<String> stats(DashboardViewer viewer);

  /** The latest slow commands and the hot keys of each node, as JSON. */
  CompletionStage<String> slowCommands();

  /**
   * Changes the size of the database. The caller must have checked the user's permission.
   *
   * @param name one of the settings in {@link io.vedette.protocol.topology.DatabaseSize}
   */
  CompletionStage<WebResponse> resize(String name, String value);

  /** Starts a handover of a shard's master. The caller must have checked the user's permission. */
  CompletionStage<WebResponse> handOver(String shard);
}
