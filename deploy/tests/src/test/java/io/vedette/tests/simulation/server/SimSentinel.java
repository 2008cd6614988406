package io.vedette.tests.simulation.server;

import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.ExternalAddress;
import io.vedette.control.message.ToSentinel;
import io.vedette.protocol.health.Problem;
import io.vedette.protocol.health.RecoveryView;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.Topology;
import io.vedette.sentinel.SentinelCore;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.LedgerEvent;
import io.vedette.sentinel.consensus.LedgerState;
import io.vedette.sentinel.effect.Effect;
import io.vedette.sentinel.failover.OperatorRequest;
import io.vedette.sentinel.history.ChangeHistory;
import io.vedette.sentinel.history.HistoryEntry;
import io.vedette.sentinel.monitor.LivenessEnd;
import io.vedette.sentinel.view.CoreViews;
import io.vedette.sentinel.view.FailureModel;
import io.vedette.tests.simulation.world.SimNetwork;
import io.vedette.tests.simulation.world.SimSocket;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** A sentinel process: the real {@link SentinelCore} with a ledger that survives restarts. */
public final class SimSentinel extends SimStatefulProcess {
  private static final long FSYNC_US = 1_000;
  private static final long RECONNECT_US = 100_000;

  /** A refusal that took longer than this does not prove that the process is dead now. */
  private static final long MAX_REFUSAL_MS = 200;

  private final SimClusterLayout layout;
  private final Map<Endpoint, LivenessConnection> connections = new HashMap<>();
  private final ChangeHistory history = new ChangeHistory();
  private String id;
  private LedgerState ledger = LedgerState.EMPTY;
  private Map<String, String> settings = Map.of();
  private Topology newestEver = Topology.none();
  private KeyPlacement initialPlacement = KeyPlacement.DEFAULT;
  private Consumer<Topology> commitListener = _ -> {};
  private SentinelCore core;
  private int quorum;
  private long tickAtMs;
  private long slowFsyncUs;

  SimSentinel(SimNetwork network, int index, SimClusterLayout layout) {
    super(network, layout.sentinels().get(index).host());
    this.id = formatId(index + 1);
    this.layout = layout;
    this.quorum = layout.sentinels().size() / 2 + 1;
  }

  /** The newest topology that this sentinel has stored as committed. */
  public Topology topology() {
    return ledger.committed();
  }

  /** What this sentinel has on its disk. */
  public LedgerState ledger() {
    return ledger;
  }

  /** The changes that this sentinel has recorded itself. */
  List<HistoryEntry> history() {
    return history.entries();
  }

  /** Like {@link #topology}, but a wipe or a rollback does not reset it. */
  Topology newestTopologyEver() {
    return newestEver;
  }

  /** Does what {@code SENTINEL FAILOVER} does. */
  public void requestFailover(String shard) {
    core.requestFailover(shard, monotonicMs());
    tick();
  }

  /** Does what {@code SENTINEL RESHARD} does. Returns whether the request was accepted. */
  public boolean requestReshard(int shards) {
    Optional<String> refusal = core.requestReshard(shards, monotonicMs()).map(Refusal::reply);
    scheduler.trace(() -> host() + " reshard to " + shards + ": " + refusal.orElse("OK"));
    tick();
    return refusal.isEmpty();
  }

  public boolean isReshardRequested() {
    return isAlive() && core.isReshardRequested();
  }

  /** Does what {@code SENTINEL RESHARD CANCEL} does. */
  public void cancelReshard() {
    core.cancelReshard(monotonicMs());
    tick();
  }

  /** Stores a committed topology while the process is stopped, as an earlier release would. */
  void storeCommitted(Topology topology) {
    ledger =
        ledger
            .apply(new LedgerEvent.TopologyAccepted(topology))
            .apply(new LedgerEvent.TopologyCommitted(topology));
  }

  /** Sets the directive {@code quorum} for the next start. */
  public void setQuorum(int sentinels) {
    quorum = sentinels;
  }

  /** Sets the directive {@code together} for the next start. */
  public void setInitialPlacement(KeyPlacement placement) {
    initialPlacement = placement;
  }

  /** Sets the listener that gets each newer topology that this sentinel stores as committed. */
  public void setCommitListener(Consumer<Topology> listener) {
    commitListener = listener;
  }

  /** Does what {@code SENTINEL RECOVER} does. */
  public void submit(OperatorRequest request) {
    core.submit(request, monotonicMs())
        .ifPresent(refusal -> scheduler.trace(() -> host() + " " + refusal));
    tick();
  }

  /** Adds this time to each write of the ledger; 0 ends the fault. */
  public void slowDownFsyncs(long delayMs) {
    slowFsyncUs = delayMs * 1000;
  }

  public List<Problem> problems() {
    return core.diagnose(monotonicMs());
  }

  FailureModel failureModel() {
    return core.views(monotonicMs()).failureModel();
  }

  public RecoveryView recoveryReport() {
    return core.views(monotonicMs()).recovery();
  }

  public void requestSiteChange(SiteChange change) {
    core.requestSiteChange(change, monotonicMs());
    tick();
  }

  /** Does what {@code SENTINEL SPREAD} does. */
  public void requestSpread() {
    core.spreadCopies(monotonicMs());
    tick();
  }

  /** Returns the leaving nodes with this one added; empty if the sentinel rejects the request. */
  Optional<LeavingNodes> planRemoval(String node) {
    CoreViews views = core.views(monotonicMs());
    return Optional.of(views.leavingWith(node)).filter(_ -> views.removalRefusal(node).isEmpty());
  }

  /** Sets the database's settings. They survive a wipe, because every process has a replica. */
  public void setSettings(Map<String, String> newSettings) {
    settings = newSettings;
    if (isAlive()) {
      execute(() -> core.onSettings(settings));
    }
  }

  @Override
  public void wipeDirectory() {
    ledger = LedgerState.EMPTY;
    // The ID is stored in the directory too.
    id = formatId(scheduler.random().nextLong(Long.MAX_VALUE));
  }

  @Override
  public Runnable backUpDirectory() {
    LedgerState backup = ledger;
    String formerId = id;
    return () -> {
      ledger = backup;
      id = formerId;
    };
  }

  @Override
  protected void onStart() {
    SentinelConfig config =
        new SentinelConfig(
            host(),
            SimClusterLayout.DATABASE,
            id,
            incarnation(),
            1,
            controlAddress(),
            new Endpoint(host(), 26_379),
            ExternalAddress.NONE,
            layout.sentinels(),
            quorum,
            layout.nodes(),
            layout.shards(),
            layout.replicas(),
            layout.sentinelSettings().downAfterMs(),
            layout.sentinelSettings().failoverTimeoutMs(),
            0,
            0,
            0,
            0,
            layout.sentinelSettings().majorityElectionAfterMs(),
            SimClusterLayout.zoneOf(host()),
            layout.isStandby(),
            initialPlacement);
    connections.clear();
    tickAtMs = Long.MAX_VALUE;
    core = new SentinelCore(config, scheduler.random().split(), ledger, monotonicMs());
    core.onSettings(settings);
    tick();
  }

  @Override
  protected void onControlMessage(ControlMessage message) {
    perform(core.onMessage((ToSentinel) message, monotonicMs()));
  }

  private static String formatId(long number) {
    return String.format(Locale.ROOT, "%040d", number);
  }

  private void tick() {
    perform(core.tick(monotonicMs()));
  }

  private void perform(List<Effect> effects) {
    effects.forEach(this::perform);
    long dueMs = core.tickDueMs();
    if (dueMs < tickAtMs) {
      tickAtMs = dueMs;
      schedule(
          Math.max(1, dueMs - monotonicMs()) * 1000,
          () -> {
            if (tickAtMs == dueMs) {
              tickAtMs = Long.MAX_VALUE;
              tick();
            }
          });
    }
  }

  private void perform(Effect effect) {
    switch (effect) {
      case Effect.Send send -> network.send(this, send.to(), send.message());
      case Effect.Persist persist ->
          schedule(FSYNC_US + slowFsyncUs, () -> store(persist.events()));
      case Effect.OpenLivenessConnection open ->
          connections.computeIfAbsent(open.endpoint(), LivenessConnection::new);
      case Effect.CloseLivenessConnection close ->
          Optional.ofNullable(connections.remove(close.endpoint()))
              .ifPresent(connection -> connection.socket.close());
      case Effect.RecordOutages(var entries) -> entries.forEach(history::add);
      case Effect.RecordChanges(var changes, boolean isLeader) ->
          changes.forEach(it -> history.add(new HistoryEntry(scheduler.nowMs(), isLeader, it)));
      case Effect.Emit _,
          Effect.Explain _,
          Effect.Publish _,
          Effect.Stop _,
          Effect.DownMember _,
          Effect.Fail _,
          Effect.InviteMember _ ->
          scheduler.trace(() -> host() + " " + effect);
    }
  }

  private void store(List<LedgerEvent> events) {
    for (LedgerEvent event : events) {
      ledger = ledger.apply(event);
    }
    if (topology().version().isNewerThan(newestEver.version())) {
      newestEver = topology();
      commitListener.accept(newestEver);
    }
    perform(core.onPersisted(monotonicMs()));
  }

  /**
   * An idle connection to a copy's port. It sends no handshake, so a running copy closes it with
   * FIN, as a copy of release 0.10 does.
   */
  private final class LivenessConnection implements SimSocket.Handler {
    private final Endpoint copy;
    private SimSocket socket;
    private long startedMs;
    private boolean isOpen;

    LivenessConnection(Endpoint copy) {
      this.copy = copy;
      connect();
    }

    private void connect() {
      startedMs = monotonicMs();
      isOpen = false;
      socket = network.connect(SimSentinel.this, copy, this);
    }

    @Override
    public void onOpen() {
      isOpen = true;
      perform(core.onLivenessConnectionOpened(copy, monotonicMs()));
    }

    @Override
    public void onBytes(byte[] bytes) {
      // Only the end of the connection matters.
    }

    @Override
    public boolean isLivenessConnection() {
      return true;
    }

    @Override
    public void onEnd(SimSocket.End end) {
      if (isOpen) {
        LivenessEnd how = end == SimSocket.End.CLOSED ? LivenessEnd.FIN : LivenessEnd.OTHER;
        perform(core.onLivenessConnectionClosed(copy, how, monotonicMs(), monotonicMs()));
      } else if (end == SimSocket.End.REFUSED && monotonicMs() - startedMs < MAX_REFUSAL_MS) {
        perform(core.onLivenessConnectionRefused(copy, monotonicMs(), monotonicMs()));
      }
      schedule(
          isOpen ? 0 : RECONNECT_US,
          () -> {
            if (connections.get(copy) == this) {
              connect();
            }
          });
    }
  }
}
