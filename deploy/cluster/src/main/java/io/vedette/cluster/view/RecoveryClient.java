package io.vedette.cluster.view;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.Parallel;
import io.vedette.cluster.PollSleep;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.runtime.MonotonicClock;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Sends the steps of a recovery to the sentinels and waits for their effect. Blocking.
 *
 * @param timeout for each step
 */
public record RecoveryClient(
    ClusterInventory inventory, Duration timeout, Consumer<String> progress) {
  private static final int POLL_MS = 100;

  /** A sentinel drops a request after ten seconds. */
  private static final long REPEAT_MS = 5_000;

  /**
   * The cluster state according to the sentinels.
   *
   * @param sentinels one entry per sentinel, in inventory order
   * @param source the sentinel that supplied {@code recovery}: the one with the newest topology,
   *     unless an empty one blocks all changes
   * @param hasQuorum whether enough sentinels run to change the topology
   */
  public record Survey(
      List<SentinelReport> sentinels,
      Address source,
      boolean hasQuorum,
      boolean hasTopology,
      RecoveryView recovery) {}

  public Survey survey() {
    List<SentinelReport> reports =
        Parallel.each(inventory.sentinels(), it -> SentinelReport.ask(it, inventory.access()));
    SentinelReport newest =
        SentinelReport.newest(reports)
            .orElseThrow(() ->
                new ClusterException(
                    "no sentinel responds ("
                        + reports.getFirst().refusal()
                        + "). Start the sentinels. One whose directory is lost can start with"
                        + " an empty one, and gets the topology from the others or the nodes."));
    SentinelReport source = awaitingTopology(reports, newest).orElse(newest);
    return new Survey(
        reports,
        source.address(),
        source.document().shards().isEmpty() || hasQuorum(source),
        !source.document().shards().isEmpty(),
        source.document().recovery());
  }

  /** Returns a sentinel that started empty, if the majority needs its vote. */
  private static Optional<SentinelReport> awaitingTopology(
      List<SentinelReport> reports, SentinelReport newest) {
    List<SentinelReport> running = reports.stream().filter(SentinelReport::isReachable).toList();
    long withTopology = running.stream().filter(it -> !it.document().shards().isEmpty()).count();
    int majority = newest.document().sentinels().voters().size() / 2 + 1;
    return running.stream()
        .filter(it -> withTopology < majority && running.size() >= majority)
        .filter(it -> !it.document().recovery().offeredTopology().isEmpty())
        .findFirst();
  }

  private boolean hasQuorum(SentinelReport report) {
    String shard = report.document().shards().getFirst().name();
    return !(call(report.address(), "SENTINEL", "CKQUORUM", shard) instanceof Reply.Failure);
  }

  /**
   * Sends {@code SENTINEL RECOVER} with these arguments, and returns when a survey shows the
   * effect.
   *
   * @throws ClusterException if the sentinel refuses, or the timeout expires
   */
  public void run(List<String> arguments, Predicate<Survey> isDone) {
    String[] command =
        Stream.concat(Stream.of("SENTINEL", "RECOVER"), arguments.stream()).toArray(String[]::new);
    long startMs = MonotonicClock.nowMs();
    long sentMs = startMs - REPEAT_MS;
    for (Survey current = survey(); !isDone.test(current); current = survey()) {
      if (MonotonicClock.nowMs() - startMs >= timeout.toMillis()) {
        throw new ClusterException(
            String.join(" ", command)
                + " had no effect within "
                + timeout.toSeconds()
                + " s; run 'vedette status' for details");
      }
      if (MonotonicClock.nowMs() - sentMs >= REPEAT_MS) {
        boolean isFirst = sentMs < startMs;
        sentMs = MonotonicClock.nowMs();
        // A repeated request is refused if the first one has just taken effect.
        if (call(current.source(), command) instanceof Reply.Failure(String message) && isFirst) {
          throw new ClusterException(message.substring(message.indexOf(' ') + 1));
        }
        if (!isFirst) {
          progress.accept("waiting (" + (sentMs - startMs) / 1000 + " s)");
        }
      }
      PollSleep.ms(POLL_MS);
    }
  }

  private Reply call(Address sentinel, String... command) {
    return new SentinelCaller(List.of(sentinel), inventory.access()).call(command);
  }
}
