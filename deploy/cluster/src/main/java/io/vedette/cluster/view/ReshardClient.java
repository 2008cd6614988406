package io.vedette.cluster.view;

import static io.vedette.cluster.Timeout.nowMs;

import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts, cancels and monitors resharding through the sentinels. Blocking and not thread-safe. */
public final class ReshardClient {
  private static final int POLL_MS = 200;
  private static final int REPORT_INTERVAL_MS = 1_000;

  /** How long the sentinels may take to begin. */
  private static final int BEGIN_MS = 5_000;

  /**
   * A slot migration.
   *
   * @param phase {@code planned}, {@code copying}, {@code cleaning} or {@code dropping}
   * @param problemReason why it is stalled; empty if it is not
   */
  public record Move(
      String slots,
      String from,
      String to,
      String phase,
      long keys,
      long expectedKeys,
      String problemReason) {
    /** Describes the migration for the operator. */
    public String text() {
      String what = "slots " + slots + " " + from + " -> " + to + ": " + phase;
      if (phase.equals("copying") && expectedKeys > 0) {
        what += String.format(Locale.ROOT, ", %,d of %,d keys", keys, expectedKeys);
      } else if (keys > 0) {
        what += String.format(Locale.ROOT, ", %,d keys", keys);
      }
      return problemReason.isEmpty() ? what : what + " (" + problemReason + ")";
    }
  }

  private final SentinelRequests sentinels;
  private final Consumer<String> progress;

  public ReshardClient(ClusterInventory inventory, Consumer<String> progress) {
    this.sentinels = new SentinelRequests(inventory);
    this.progress = progress;
  }

  /** Returns the running and planned migrations in order. */
  public List<Move> currentMoves() {
    return moves(topology());
  }

  private Map<String, Reply> topology() {
    return sentinels.call("SENTINEL", "TOPOLOGY").fields();
  }

  static List<Move> moves(Map<String, Reply> topology) {
    List<Move> moves = new ArrayList<>();
    for (Reply told : topology.getOrDefault("moves", new Reply.Nil()).items()) {
      Map<String, Reply> move = told.fields();
      moves.add(
          new Move(
              move.get("slots").text(),
              move.get("from").text(),
              move.get("to").text(),
              move.get("phase").text(),
              Long.parseLong(move.get("keys").text()),
              Long.parseLong(move.get("expected-keys").text()),
              move.get("trouble").text()));
    }
    return moves;
  }

  /** Starts resharding to the given number of shards. Throws if it is rejected. */
  public void begin(int shards) {
    check(order(Integer.toString(shards)));
  }

  /** Like {@link #begin}, but leaves automatic rebalancing as it is. Needs release 0.7. */
  public void beginDrill(int shards) {
    check(sentinels.call("SENTINEL", "RESHARD", Integer.toString(shards), "DRILL"));
  }

  /**
   * Starts rebalancing data and load across the existing shards.
   *
   * @return why no slots move; empty if it has started
   */
  public Optional<Refusal> balance() {
    Reply reply = order("BALANCE");
    if (reply instanceof Reply.Failure failure && failure.is(ErrorCode.BALANCED)) {
      return Optional.of(failure.refusal());
    }
    check(reply);
    long startMs = nowMs();
    while (currentMoves().isEmpty() && nowMs() - startMs < BEGIN_MS) {
      PollSleep.ms(POLL_MS);
    }
    return Optional.empty();
  }

  public void cancel() {
    check(order("CANCEL"));
  }

  private Reply order(String what) {
    return sentinels.call("SENTINEL", "RESHARD", what);
  }

  private static void check(Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      throw new ClusterException(failure.refusal().reason());
    }
  }

  /**
   * Waits until no slots are migrating.
   *
   * @param shards the expected number of shards; 0 for any
   */
  public void await(int shards) {
    long startMs = nowMs();
    long lastReportMs = startMs - REPORT_INTERVAL_MS;
    String told = "";
    while (true) {
      Map<String, Reply> topology = topology();
      List<Move> moves = moves(topology);
      long nowMs = nowMs();
      boolean hasStarted =
          shards == 0
              || nowMs - startMs >= BEGIN_MS
              || topology.get("shards").items().size() == shards;
      if (moves.isEmpty() && hasStarted) {
        return;
      }
      String text = text(moves);
      if (!text.isEmpty() && !text.equals(told) && nowMs - lastReportMs >= REPORT_INTERVAL_MS) {
        progress.accept(text);
        told = text;
        lastReportMs = nowMs;
      }
      PollSleep.ms(POLL_MS);
    }
  }

  private static String text(List<Move> moves) {
    List<String> lines = new ArrayList<>();
    moves.stream().filter(m -> !m.phase().equals("planned")).forEach(m -> lines.add(m.text()));
    if (lines.isEmpty() && !moves.isEmpty()) {
      // The first planned migration shows what prevents its start.
      lines.add(moves.getFirst().text());
    }
    int planned = moves.size() - lines.size();
    if (planned > 0) {
      lines.add(planned + " more planned");
    }
    return String.join("; ", lines);
  }
}
