package io.vedette.cluster.view;

import static io.vedette.runtime.MonotonicClock.nowMs;

import io.vedette.client.Await;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.MisplacedKeysException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.Timeout;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.status.ClusterDocument;
import io.vedette.protocol.status.ClusterDocument.CopyEntry;
import io.vedette.protocol.status.ClusterDocument.ShardEntry;
import io.vedette.protocol.status.MoveView;
import io.vedette.protocol.topology.SlotMove.Phase;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/** Starts, cancels and monitors resharding through the sentinels. Blocking and not thread-safe. */
public final class ReshardClient {
  private static final int POLL_MS = 200;
  private static final int REPORT_INTERVAL_MS = 1_000;
  private static final int OVERDUE_MS = 3_000;
  private static final int QUERY_TIMEOUT_MS = 2_000;

  /** A sentinel forgets a request when it restarts or cannot commit it in time. */
  private static final int REPEAT_MS = 5_000;

  /** How long a sentinel may report the old number of shards after the last migration. */
  private static final Timeout SETTLING = Timeout.ofSeconds(5);

  private final SentinelCaller sentinels;
  private final ClientAccess access;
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
    this.access = inventory.access();
    this.timeout = timeout;
    this.progress = progress;
  }

  public ClusterDocument topology() {
    return sentinels.topology();
  }

  /** Starts resharding to the given number of shards. Throws if it is rejected. */
  public void begin(int shards) {
    submit("SENTINEL", "RESHARD", Integer.toString(shards));
  }

  /**
   * Starts resharding, and replaces the placement rules while there is one shard: after shrinking,
   * or before growing. A second call continues the work of an interrupted one.
   */
  public void begin(int shards, KeyPlacement placement) {
    ClusterDocument layout = topology();
    if (shards == 1 && layout.shards().size() > 1 && !layout.placement().equals(placement)) {
      // The sentinels would refuse the rules only after all data has moved.
      ClusterException.require(
          !placement.hasRules() || !servesClusterClients(layout.shards().getFirst().master()),
          "placement rules cannot be combined with 'cluster-clients yes': turn it off, or use hash tags");
      // Setting the current rules changes nothing, but checks the permission.
      submit(placementRequest(layout.placement()));
      resume(1);
      await(1);
    }
    setPlacement(placement);
    resume(shards);
  }

  /**
   * Begins resharding unless it is running or done. It does not restart one that is canceled
   * meanwhile.
   */
  private void resume(int shards) {
    if (!topology().moves().isEmpty()) {
      await(shards);
    } else if (topology().shards().size() != shards) {
      begin(shards);
    }
  }

  private static String[] placementRequest(KeyPlacement placement) {
    List<String> command = new ArrayList<>(List.of("SENTINEL", "PLACEMENT", "SET"));
    command.addAll(placement.rules());
    return command.toArray(String[]::new);
  }

  /** Returns false if the node does not answer, which leaves the check to the sentinels. */
  private boolean servesClusterClients(CopyEntry copy) {
    try (RespClient client =
        RespClient.connect(SentinelReport.addressOf(copy), QUERY_TIMEOUT_MS, access)) {
      return client
          .call("CONFIG", "GET", "cluster-clients")
          .items()
          .contains(new Reply.Text("yes"));
    } catch (IOException _) {
      return false;
    }
  }

  /** Replaces the placement rules, and waits until they are committed. Throws if it is rejected. */
  public void setPlacement(KeyPlacement placement) {
    if (topology().placement().equals(placement)) {
      return;
    }
    long startMs = nowMs();
    while (true) {
      submit(placementRequest(placement));
      if (Await.until(
          Duration.ofMillis(REPEAT_MS), () -> topology().placement().equals(placement))) {
        progress.accept("placement rules: " + (placement.hasRules() ? placement : "none"));
        return;
      }
      ClusterException.require(
          !timeout.hasExpiredSince(startMs),
          "the sentinels have not committed the placement rules; check 'vedette status', then retry");
      progress.accept("the placement rules have not changed; requesting them again");
    }
  }

  /** Like {@link #begin(int)}, but leaves automatic rebalancing as it is. */
  public void beginDrill(int shards) {
    submit("SENTINEL", "RESHARD", Integer.toString(shards), "DRILL");
  }

  private void submit(String... command) {
    SentinelCaller.check(request(command));
  }

  /** Sends a request, and repeats it while the sentinel is not ready for it. */
  private Reply request(String... command) {
    long startMs = nowMs();
    boolean isReported = false;
    Reply reply = sentinels.request(command);
    while (reply instanceof Reply.Failure failure
        && failure.is(ErrorCode.TRYAGAIN)
        && !timeout.hasExpiredSince(startMs)) {
      if (!isReported && nowMs() - startMs >= OVERDUE_MS) {
        progress.accept("waiting: " + failure.refusal().reason());
        isReported = true;
      }
      PollSleep.ms(POLL_MS);
      reply = sentinels.request(command);
    }
    return reply;
  }

  /**
   * Starts rebalancing data and load across the existing shards.
   *
   * @return why no slots move; empty if it has started
   */
  public Optional<Refusal> balance() {
    List<String> before = slots(topology());
    long startMs = nowMs();
    String lastRefusal = "";
    for (boolean isRepeat = false; ; isRepeat = true) {
      Reply reply = order("BALANCE");
      if (reply instanceof Reply.Failure failure && failure.is(ErrorCode.BALANCED)) {
        return Optional.of(failure.refusal());
      }
      if (!isRepeat) {
        SentinelCaller.check(reply);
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

  private boolean hasBegun(List<String> slotsBefore) {
    ClusterDocument topology = topology();
    requireNoMisplacedKeys(topology);
    return !topology.moves().isEmpty() || !slots(topology).equals(slotsBefore);
  }

  private static void requireNoMisplacedKeys(ClusterDocument topology) {
    if (topology.hasMisplacedKeys() && topology.moves().isEmpty()) {
      throw new MisplacedKeysException(topology.misplacedKeys().orElseThrow());
    }
  }

  private static List<String> slots(ClusterDocument topology) {
    return topology.shards().stream().map(ShardEntry::slots).toList();
  }

  public void cancel() {
    SentinelCaller.check(order("CANCEL"));
  }

  private Reply order(String what) {
    return request("SENTINEL", "RESHARD", what);
  }

  /**
   * Waits until no slots are migrating. Throws if the database does not reach the number of shards.
   * It never repeats the request, because another operator may have canceled it.
   *
   * @param shards the expected number of shards; 0 for any
   * @throws MisplacedKeysException if the sentinels have canceled the reshard because of such keys
   */
  public void await(int shards) {
    await(shards, ReshardClient::requireNoMisplacedKeys);
  }

  /** Waits until the migrations that {@link #cancel} has left have ended. */
  public void awaitCancel() {
    await(0, _ -> {});
  }

  private void await(int shards, Consumer<ClusterDocument> check) {
    long idleSinceMs = nowMs();
    long lastReportMs = idleSinceMs - REPORT_INTERVAL_MS;
    boolean hasBegun = false;
    String told = "";
    while (true) {
      boolean hasExpired = (hasBegun ? SETTLING : timeout).hasExpiredSince(idleSinceMs);
      ClusterDocument topology = topology();
      List<MoveView> moves = topology.moves();
      int count = topology.shards().size();
      long nowMs = nowMs();
      check.accept(topology);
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

  private static String text(List<MoveView> moves) {
    List<String> lines = new ArrayList<>();
    moves.stream().filter(m -> m.phase() != Phase.PLANNED).forEach(m -> lines.add(m.text()));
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
