package io.vedette.sentinel.backup;

import io.vedette.backup.schedule.BackupJob;
import io.vedette.backup.schedule.BackupSettings;
import io.vedette.backup.schedule.BackupStatus;
import io.vedette.backup.schedule.GapCounter;
import io.vedette.backup.schedule.RunnerChoice;
import io.vedette.backup.schedule.RunnerChoice.State;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.control.BackupQueries;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.view.SentinelViews;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops this sentinel's {@link BackupJob}. While a destination is set, it polls the
 * other sentinels for {@link RunnerChoice} and for the status of the job. It has a thread of its
 * own, which never touches the destination and sleeps while backups are off.
 */
public final class BackupSupervisor {
  private static final Logger LOG = LoggerFactory.getLogger("Backup");
  private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

  /**
   * The number of consecutive rounds in which this sentinel must be chosen before it starts the
   * job. The peers' answers are a round old, and a new setting reaches the peers at different
   * times.
   */
  private static final int START_ROUNDS = 3;

  private static final String NO_MAJORITY =
      "this sentinel has no topology or no contact with a majority of the sentinels";

  /** A sentinel's answer to {@link BackupQueries#STATUS}. */
  private record Report(State state, BackupStatus status, long receivedNs) {
    static Report parse(String text) {
      State state = State.valueOf(text.lines().findFirst().orElseThrow());
      return new Report(state, BackupStatus.parse(text), System.nanoTime());
    }

    String text() {
      return state + "\n" + lines(status.fields(), ":");
    }
  }

  private final SentinelConfig config;
  private final ControlTransport wire;
  private final BackupConfig settings;
  private final BackupSource source;
  private final Thread thread =
      Thread.ofPlatform().name("backup-supervisor").daemon().unstarted(this::run);
  private final Map<Endpoint, Report> peers = new ConcurrentHashMap<>();
  private final GapCounter gaps = new GapCounter();
  private volatile BackupStatus status = BackupStatus.OFF;
  private volatile Report own = new Report(State.INELIGIBLE, BackupStatus.OFF, 0);
  private Supplier<CompletableFuture<SentinelViews>> views;

  /** The settings that were read last; null before the first round. */
  private BackupSettings seen;

  /** Null unless this sentinel runs the job. */
  private BackupJob job;

  private long unopposedRounds;

  /**
   * Creates a supervisor that does nothing until {@link #start}.
   *
   * @param configured the backup settings from the configuration file
   * @param authPass the password for the masters if the cluster has no secret
   */
  public BackupSupervisor(
      SentinelConfig config,
      ControlTransport wire,
      Map<String, String> configured,
      String authPass) {
    this.config = config;
    this.wire = wire;
    this.settings = new BackupConfig(configured, wire.settings()::texts, wire.settings()::publish);
    this.source = new BackupSource(wire, authPass);
    source.addSentinel(config.id());
  }

  /** Starts to answer queries and to follow the settings, given a source of state snapshots. */
  public void start(Supplier<CompletableFuture<SentinelViews>> snapshots) {
    views = snapshots;
    answer(BackupQueries.STATUS, _ -> own.text());
    answer(BackupQueries.GET, text -> lines(settings.get(BackupQueries.decode(text)), " "));
    answer(BackupQueries.SET, text -> settings.set(BackupQueries.decode(text)));
    wire.settings()
        .subscribe(
            _ -> {
              if (thread.getState() == Thread.State.NEW && !settings.destination().isEmpty()) {
                thread.start();
              }
              LockSupport.unpark(thread);
            });
  }

  private void answer(String subject, Function<String, String> answer) {
    wire.queries().answer(subject, answer.andThen(CompletableFuture::completedFuture));
  }

  private static String lines(Map<String, ?> fields, String separator) {
    return fields.entrySet().stream()
        .map(field -> field.getKey() + separator + field.getValue())
        .collect(Collectors.joining("\n"));
  }

  public BackupConfig settings() {
    return settings;
  }

  /** Returns the status of the job, whichever sentinel runs it. Thread-safe. */
  public BackupStatus status() {
    return status;
  }

  private BackupStatus runnerStatus() {
    Report local = own;
    return local.state() == State.RUNNING || !local.status().isEnabled()
        ? local.status()
        : peers.values().stream()
            .filter(peer -> peer.state() == State.RUNNING)
            .findAny()
            .orElse(local)
            .status();
  }

  private void run() {
    while (true) {
      try {
        runRound(awaitStableSettings());
      } catch (InvalidValueException | RuntimeException | Error e) {
        stopJob();
        BackupStatus failed = BackupStatus.failed(settings.destination(), e.toString());
        if (!failed.equals(own.status())) {
          LOG.warn("Cannot run scheduled backups: {}", e.toString());
        }
        own = new Report(State.INELIGIBLE, failed, 0);
      }
      status = gaps.update(runnerStatus());
      if (own.status().isEnabled()) {
        LockSupport.parkNanos(ROUND_NS);
      } else if (settings.destination().isEmpty()) {
        LockSupport.park();
      }
    }
  }

  /**
   * Returns the settings once they have not changed for a round. The values of one CONFIG SET
   * arrive separately, and a retention with the wrong destination would delete backups.
   */
  private BackupSettings awaitStableSettings() throws InvalidValueException {
    for (BackupSettings next = settings.current(); !next.equals(seen); next = settings.current()) {
      seen = next;
      long endNs = System.nanoTime() + ROUND_NS;
      while (endNs - System.nanoTime() > 0) {
        LockSupport.parkNanos(endNs - System.nanoTime());
      }
    }
    return seen;
  }

  private void runRound(BackupSettings wanted) {
    if (!wanted.isEnabled()) {
      stopJob();
      peers.clear();
      own = new Report(State.INELIGIBLE, BackupStatus.OFF, 0);
      return;
    }
    SentinelViews state = views.get().join();
    List<Endpoint> others =
        state.group().voters().stream()
            .map(SentinelGroup.Member::control)
            .filter(voter -> !voter.equals(config.control()))
            .toList();
    State next = RunnerChoice.next(own.state(), refreshDatabase(state, others), pollPeers(others));
    unopposedRounds = next == State.RUNNING ? unopposedRounds + 1 : 0;
    if (next == State.RUNNING && unopposedRounds < START_ROUNDS) {
      next = State.STANDBY;
    }
    if (next != State.RUNNING || !own.status().destination().equals(wanted.destination())) {
      stopJob();
    }
    if (next != State.RUNNING) {
      String error = next == State.INELIGIBLE ? NO_MAJORITY : "";
      own = new Report(next, BackupStatus.withoutRunner(wanted, error), 0);
      return;
    }
    if (job == null) {
      LOG.info("This sentinel now runs the scheduled backups to {}", wanted.destination());
      BackupStorage storage = BackupStorage.at(wanted.destination());
      job = BackupJob.start(source, storage, wanted, LOG::info, LOG::warn);
    }
    job.update(wanted);
    own = new Report(next, job.status(config.name()), 0);
  }

  /** Updates the job's view of the database, and returns whether this sentinel may run the job. */
  private boolean refreshDatabase(SentinelViews state, List<Endpoint> others) {
    source.setTopology(state.topology());
    if (state.topology().isNone()) {
      return false;
    }
    state
        .sentinels(state.topology().shards().getFirst().name())
        .ifPresent(all -> all.forEach(peer -> source.addSentinel(peer.get("runid"))));
    boolean isVoter = others.size() < state.group().voters().size();
    // After a restart, the stored settings may have an outdated destination or retention.
    return isVoter
        && state.group().hasMajority()
        && (others.isEmpty() || wire.settings().hasCompared());
  }

  /**
   * Polls the peers and returns their answers from earlier rounds, so that an unresponsive sentinel
   * causes no delay.
   */
  private List<RunnerChoice.Peer> pollPeers(List<Endpoint> others) {
    for (Endpoint peer : others) {
      wire.queries()
          .ask(peer, BackupQueries.STATUS, "")
          .thenAccept(text -> peers.put(peer, Report.parse(text)));
    }
    peers.values().removeIf(report -> System.nanoTime() - report.receivedNs() > SILENCE_NS);
    return peers.entrySet().stream()
        .map(
            peer ->
                new RunnerChoice.Peer(
                    peer.getKey().compareTo(config.control()) < 0, peer.getValue().state()))
        .toList();
  }

  private void stopJob() {
    if (job != null) {
      LOG.info(
          "This sentinel stops running the scheduled backups to {}", own.status().destination());
      job.stop();
      job = null;
    }
  }
}
