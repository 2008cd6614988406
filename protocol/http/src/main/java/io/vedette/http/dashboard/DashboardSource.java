package io.vedette.http.dashboard;

import io.vedette.http.WebResponse;
import java.util.concurrent.CompletionStage;

/**
 * Supplies the dashboard's data and performs its actions. Implementations must be thread-safe and
 * must not block.
 */
public interface DashboardSource {
  /** How the database is, as JSON. */
  CompletionStage<String> stats(DashboardViewer viewer);

  /** The latest slow commands of each node, as JSON. */
  CompletionStage<String> slowCommands();

  /**
   * Changes how large the database is; for whoever may do that.
   *
   * @param name one of {@link io.vedette.protocol.topology.DatabaseSize}
   */
  CompletionStage<WebResponse> resize(String name, String value);

  /** Gives a shard another master; for whoever may do that. */
  CompletionStage<WebResponse> handOver(String shard);
}
