package io.vedette.http.dashboard;

import io.vedette.control.wire.PeerQueries;
import io.vedette.control.wire.SentinelClient;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.http.WebResponse;
import io.vedette.protocol.topology.DatabaseSize;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletionStage;

/**
 * Forwards the dashboard requests of nodes and proxies to a sentinel over the control plane, and
 * registers the handlers that answer them on the sentinel.
 */
public final class DashboardQueries implements DashboardSource {
  /** The query with which sentinels fetch a node's usage statistics. */
  public static final String NODE_USE = "node.use";

  /** The query for a node's slow commands. */
  public static final String NODE_SLOW_COMMANDS = "node.slow";

  private static final String STATS = "page";
  private static final String SLOW_COMMANDS = "page.slow";
  private static final String HANDOVER = "page.handover";

  private final SentinelClient sentinel;

  private DashboardQueries(SentinelClient sentinel) {
    this.sentinel = sentinel;
  }

  /**
   * Returns the dashboard source for a process that is not a sentinel; it queries the sentinels.
   */
  public static DashboardSource to(SentinelDirectory sentinels, PeerQueries queries) {
    return new DashboardQueries(new SentinelClient(queries, sentinels));
  }

  /**
   * Registers the handlers on a sentinel. The forwarding member is trusted to check permissions.
   */
  public static void answer(PeerQueries queries, DashboardSource source) {
    queries.answer(STATS, viewer -> source.stats(DashboardViewer.of(viewer)));
    queries.answer(SLOW_COMMANDS, _ -> source.slowCommands());
    queries.answer(
        HANDOVER,
        shard ->
            source
                .handOver(shard)
                .thenApply(answer ->
                    answer.status() + " " + new String(answer.body(), StandardCharsets.UTF_8)));
  }

  @Override
  public CompletionStage<String> stats(DashboardViewer viewer) {
    return sentinel.ask(STATS, viewer.text());
  }

  @Override
  public CompletionStage<String> slowCommands() {
    return sentinel.ask(SLOW_COMMANDS, "");
  }

  @Override
  public CompletionStage<WebResponse> resize(String name, String value) {
    return sentinel
        .ask(DatabaseSize.CHANGE, name + " " + value)
        .thenApply(DashboardQueries::ofChange);
  }

  /** Converts the reply to {@link DatabaseSize#CHANGE} into a response for the dashboard. */
  public static WebResponse ofChange(String answer) {
    return answer.equals("OK")
        ? WebResponse.text(200, "change started")
        : WebResponse.text(409, answer.replaceFirst("^\\S+ (CONFIG SET failed \\(.*?\\) - )?", ""));
  }

  @Override
  public CompletionStage<WebResponse> handOver(String shard) {
    return sentinel
        .ask(HANDOVER, shard)
        .thenApply(answer -> {
          String[] word = answer.strip().split(" ", 2);
          return WebResponse.text(Integer.parseInt(word[0]), word[1]);
        });
  }
}
