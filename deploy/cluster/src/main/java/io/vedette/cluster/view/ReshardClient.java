package io.vedette.cluster.view;

import static io.vedette.cluster.Timeout.nowMs;

import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import java.time.Duration;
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
  private static final int OVERDUE_MS = 3_000;

  /** A sentinel forgets a request when it restarts or cannot commit it in time. */
  private static final int REPEAT_MS = 5_000;

  /** How long a sentinel may report the old number of shards after the last migration. */
  private static final Timeout SETTLING = Timeout.ofSeconds(5);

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

  private final SentinelCaller sentinels;
  private final Timeout timeout;
  private final Consumer<String> progress;

  public ReshardClient(ClusterInventory inventory, Consumer<String> progress) {
    this(inventory, Timeout.whileProgressing(), progress);
  }

  /**
   * @param timeout how long the sentinels may take to respond and to begin; they keep a request for
   *     at least 10 s. Migrations have no limit.
   */
  public ReshardClient(ClusterInventory inventory, Timeout timeout, Consumer<String> progress) {
    this.sentinels = new SentinelCaller(inventory, timeout, progress);
    this.timeout = timeout;
    this.progress = progress;
  }

  /** Returns the running and planned migrations in order. */
  public List<Move> currentMoves() {
    return moves(sentinels.topology());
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
    submit("SENTINEL", "RESHARD", Integer.toString(shards));
  }

  /** Like {@link #begin}, but leaves automatic rebalancing as it is. Needs release 0.7. */
  public void beginDrill(int shards) {
    submit("SENTINEL", "RESHARD", Integer.toString(shards), "DRILL");
  }

  private void submit(String... command) {
    check(sentinels.request(command));
  }

  /**
   * Starts rebalancing data and load across the existing shards.
   *
   * @return why no slots move; empty if it has started
   */
  public Optional<Refusal> balance() {
    List<Reply> before = slots(sentinels.topology());
    long startMs = nowMs();
    String lastRefusal = "";
    for (boolean isRepeat = false; ; isRepeat = true) {
      Reply reply = order("BALANCE");
      if (reply instanceof Reply.Failure failure && failure.is(ErrorCode.BALANCED)) {
        return Optional.of(failure.refusal());
      }
      if (!isRepeat) {
        check(reply);
      } else if (reply instanceof Reply.Failure failure) {
        // A refusal can mean that the earlier request has just taken effect.
        lastRefusal = ": " + failure.refusal().reason();
      }
      if (Await.until(Duration.ofMillis(REPEAT_MS), () -> hasBegun(before))) {
        return Optional.empty();
      }
      if (timeout.hasExpiredSince(startMs)) {
        throw ClusterException.format(
            "the sentinels have not begun to move slots%s; run 'vedette status' for details",
            lastRefusal);
      }
      progress.accept("rebalancing has not begun; requesting it again");
    }
  }

  private boolean hasBegun(List<Reply> slotsBefore) {
    Map<String, Reply> topology = sentinels.topology();
    return !moves(topology).isEmpty() || !slots(topology).equals(slotsBefore);
  }

  private static List<Reply> slots(Map<String, Reply> topology) {
    return topology.get("shards").items().stream().map(it -> it.fields().get("slots")).toList();
  }

  public void cancel() {
    check(order("CANCEL"));
  }

  private Reply order(String what) {
    return sentinels.request("SENTINEL", "RESHARD", what);
  }

  private static void check(Reply reply) {
    if (reply instanceof Reply.Failure failure) {
      throw new ClusterException(failure.refusal().reason());
    }
  }

  /**
   * Waits until no slots are migrating. Throws if the database does not reach the number of shards.
   * It never repeats the request, because another operator may have canceled it.
   *
   * @param shards the expected number of shards; 0 for any
   */
  public void await(int shards) {
    long idleSinceMs = nowMs();
    long lastReportMs = idleSinceMs - REPORT_INTERVAL_MS;
    boolean hasBegun = false;
    String told = "";
    while (true) {
      boolean hasExpired = (hasBegun ? SETTLING : timeout).hasExpiredSince(idleSinceMs);
      Map<String, Reply> topology = sentinels.topology();
      List<Move> moves = moves(topology);
      int count = topology.get("shards").items().size();
      long nowMs = nowMs();
      if (!moves.isEmpty()) {
        idleSinceMs = nowMs;
        hasBegun = true;
      } else if (shards == 0 || count == shards) {
        return;
      } else if (hasExpired) {
        throw ClusterException.format(
            "the number of shards is %d, not %d: resharding was canceled, or the sentinels have not begun it; check 'vedette status', then retry",
            count, shards);
      }
      boolean isOverdue = !hasBegun && nowMs - idleSinceMs >= OVERDUE_MS;
      String text = isOverdue ? "waiting for resharding to begin" : text(moves);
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
