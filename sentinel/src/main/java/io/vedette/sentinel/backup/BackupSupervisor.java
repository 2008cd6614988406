package io.vedette.sentinel.backup;

import io.vedette.backup.archive.Archiver;
import io.vedette.backup.schedule.BackupJob;
import io.vedette.backup.schedule.BackupSettings;
import io.vedette.backup.schedule.BackupStatus;
import io.vedette.backup.schedule.GapCounter;
import io.vedette.backup.schedule.RunnerChoice;
import io.vedette.backup.schedule.RunnerChoice.State;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.control.BackupQueries;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.runtime.process.MemberContext;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.view.SentinelViews;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts and stops this sentinel's {@link SiteJob} and, on a primary site, its {@link BackupJob}.
 * While a destination is set, it polls the other sentinels for {@link RunnerChoice} and for the
 * status of the job. It has a thread of its own, which never touches the destination and sleeps
 * while backups are off.
 */
public final class BackupSupervisor {
  private static final Logger LOG = LoggerFactory.getLogger("Backup");
  private static final long ROUND_NS = TimeUnit.MILLISECONDS.toNanos(500);
  private static final long HALT_TIMEOUT_MS = 10_000;
  private static final long VIEWS_TIMEOUT_MS = 60_000;
  private static final long SILENCE_NS = TimeUnit.SECONDS.toNanos(3);

  /**
   * The number of consecutive rounds in which this sentinel must be chosen before it starts the
   * job. The peers' answers are a round old, and a new setting reaches the peers at different
   * times.
   */
  private static final int START_ROUNDS = 3;

  private static final String NO_RUNNER = "no sentinel runs the backup job at the moment";
  private static final String NO_MAJORITY =
      "this sentinel has no topology or no contact with a majority of the sentinels";

  /** A sentinel's answer to {@link BackupQueries#STATUS}. */
  private record Report(State state, BackupStatus status, SiteStatus site, long receivedNs) {
    Report(State state, BackupStatus status) {
      this(state, status, SiteStatus.NONE, 0);
    }

    static Report parse(String text) {
      State state = State.valueOf(text.lines().findFirst().orElseThrow());
      return new Report(state, BackupStatus.parse(text), SiteStatus.parse(text), System.nanoTime());
    }

    String text() {
      return state + "\n" + lines(status.infoFields(), ":") + "\n" + lines(site.fields(), ":");
    }
  }

  private final SentinelConfig config;
  private final ControlTransport wire;
  private final BackupConfig settings;
  private final BackupSource source;
  private final Thread thread =
      Thread.ofPlatform().name("backup-supervisor").daemon().unstarted(this::run);
  private final Map<Endpoint, Report> peers = new ConcurrentHashMap<>();
  private final MemberContext member = MemberContext.current();
  private final GapCounter gaps = new GapCounter();
  private volatile BackupStatus status = BackupStatus.OFF;
  private volatile Report own = new Report(State.INELIGIBLE, BackupStatus.OFF);
  private Supplier<CompletableFuture<SentinelViews>> views;

  /** The settings that were read last; null before the first round. */
  private BackupSettings seen;

  private Consumer<SiteChange> siteChanges;

  /** Null unless this sentinel runs the jobs. */
  private volatile SiteJob siteJob;

  /** Null unless this sentinel runs the jobs of a primary site. */
  private volatile BackupJob job;

  /** Confined to the thread that reports changes of the settings. */
  private List<String> loggedWarnings = List.of();

  private long jobTerm;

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
    this.source = new BackupSource(wire, settings, authPass);
    source.addSentinel(config.id());
  }

  /**
   * Starts to answer queries and to follow the settings.
   *
   * @param changes passes a change of the site to the sentinel's core
   */
  public void start(
      Supplier<CompletableFuture<SentinelViews>> snapshots, Consumer<SiteChange> changes) {
    views = snapshots;
    siteChanges = changes;
    member.onHalt(MemberContext.Stage.WORKERS, this::halt);
    answer(
        BackupQueries.SITE_REQUEST,
        text -> {
          SiteRequest.parse(BackupQueries.decode(text)).ifPresent(this::passToJob);
          return BackupConfig.OK;
        });
    answer(BackupQueries.STATUS, _ -> own.text());
    answer(BackupQueries.GET, text -> lines(settings.get(BackupQueries.decode(text)), " "));
    answer(BackupQueries.SET, text -> settings.set(BackupQueries.decode(text)));
    answer(
        BackupQueries.UNSET,
        name -> {
          settings.configured(name).forEach(wire.settings()::remove);
          return BackupConfig.OK;
        });
    wire.settings()
        .subscribe(_ -> {
          logNewWarnings();
          if (thread.getState() == Thread.State.NEW && !settings.destination().isEmpty()) {
            thread.start();
          }
          LockSupport.unpark(thread);
        });
  }

  private void halt() throws InterruptedException {
    thread.interrupt();
    thread.join(HALT_TIMEOUT_MS);
    BackupJob stopped = job;
    stopJobs();
    if (stopped != null) {
      stopped.awaitStop(HALT_TIMEOUT_MS);
    }
  }

  private void logNewWarnings() {
    List<String> warnings = settings.warnings();
    if (!warnings.equals(loggedWarnings)) {
      warnings.forEach(warning -> LOG.warn("WARNING: {} {}", config.name(), warning));
      loggedWarnings = warnings;
    }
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
    // Another site takes the backups of a standby, so monitoring must not find them overdue.
    return source.topology().site().role().isArchiving() ? status : BackupStatus.OFF;
  }

  /** Returns the status of the site, whichever sentinel runs its job. Thread-safe. */
  public SiteStatus siteStatus() {
    SiteJob local = siteJob;
    SiteState site = source.topology().site();
    Report runner = runnerReport();
    if (runner.state() != State.RUNNING && site.role() != SiteRole.PRIMARY) {
      String reason = runner.status().isEnabled() ? NO_RUNNER : "backup-destination is not set";
      return SiteStatus.failed(reason).at(site, 0);
    }
    return local == null
        ? runner.site().at(site, System.currentTimeMillis())
        : local.controller().status();
  }

  /** Passes a request to the sentinel that runs the jobs; returns why it is refused, or null. */
  public Refusal requestSite(SiteRequest request) {
    Refusal refusal = request.refusal(source.topology().site());
    if (refusal == null) {
      passToJob(request);
      String text = BackupQueries.encode(request.arguments());
      peers.keySet().forEach(peer -> wire.queries().ask(peer, BackupQueries.SITE_REQUEST, text));
    }
    return refusal;
  }

  private void passToJob(SiteRequest request) {
    SiteJob local = siteJob;
    if (local != null) {
      local.controller().request(request);
      local.wakeUp();
    }
  }

  /** Called with each committed topology, because a change of roles must not wait for a round. */
  public void onTopology(Topology topology) {
    Topology before = source.topology();
    source.setTopology(topology);
    SiteJob local = siteJob;
    if (local != null && !topology.epochs().equals(before.epochs())) {
      local.wakeUp();
    }
    if (!topology.site().equals(before.site())) {
      LockSupport.unpark(thread);
    }
  }

  private Report runnerReport() {
    Report local = own;
    return local.state() == State.RUNNING || !local.status().isEnabled()
        ? local
        : peers.values().stream()
            .filter(peer -> peer.state() == State.RUNNING)
            .findAny()
            .orElse(local);
  }

  private void run() {
    while (!member.isHalted()) {
      try {
        runRound(awaitStableSettings());
      } catch (InterruptedException _) {
        return;
      } catch (InvalidValueException | ExecutionException | RuntimeException | Error e) {
        stopJobs();
        BackupStatus failed = BackupStatus.failed(settings.destination(), e.toString());
        if (!failed.equals(own.status())) {
          LOG.warn("Cannot run scheduled backups: {}", e.toString());
        }
        own = new Report(State.INELIGIBLE, failed);
      }
      status = gaps.update(runnerReport().status());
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
      while (endNs - System.nanoTime() > 0 && !member.isHalted()) {
        LockSupport.parkNanos(endNs - System.nanoTime());
      }
    }
    return seen;
  }

  private void runRound(BackupSettings wanted)
      throws InvalidValueException, InterruptedException, ExecutionException {
    if (!wanted.isEnabled()) {
      stopJobs();
      peers.clear();
      own = new Report(State.INELIGIBLE, BackupStatus.OFF);
      return;
    }
    // The sentinel does not complete a query that has failed.
    SentinelViews state = views.get().orTimeout(VIEWS_TIMEOUT_MS, TimeUnit.MILLISECONDS).get();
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
      stopJobs();
    }
    if (next != State.RUNNING) {
      String error = next == State.INELIGIBLE ? NO_MAJORITY : "";
      own = new Report(next, BackupStatus.withoutRunner(wanted, error));
      return;
    }
    if (siteJob == null) {
      siteJob = new SiteJob(source, settings, wanted.destination(), this::archiver, siteChanges);
      siteJob.controller().setDelayMs(settings.standbyDelay().toMillis());
      siteJob.start();
    }
    siteJob.controller().setDelayMs(settings.standbyDelay().toMillis());
    siteJob.controller().setArchiveIntervalMs(wanted.archiveInterval().toMillis());
    own = new Report(next, runBackups(wanted), siteJob.controller().status(), 0);
  }

  private Optional<Archiver> archiver() {
    return Optional.ofNullable(job).flatMap(BackupJob::archiver);
  }

  /** Runs the backups if this site is the primary, and returns their status. */
  private BackupStatus runBackups(BackupSettings wanted) {
    SiteState site = source.topology().site();
    if (!site.role().isArchiving() || site.term() != jobTerm) {
      stopBackups();
    }
    if (!site.role().isArchiving()) {
      return BackupStatus.withoutRunner(wanted, "");
    }
    if (job == null) {
      LOG.info("This sentinel now runs the scheduled backups to {}", wanted.destination());
      BackupStorage storage = settings.storageAt(wanted.destination());
      jobTerm = site.term();
      job = BackupJob.start(source, storage, wanted, LOG::info, LOG::warn);
    }
    job.update(wanted);
    return job.status(config.name());
  }

  /** Updates the job's view of the database, and returns whether this sentinel may run the job. */
  private boolean refreshDatabase(SentinelViews state, List<Endpoint> others) {
    source.setTopology(state.topology());
    if (state.topology().isNone()) {
      return false;
    }
    state.peers().forEach(peer -> source.addSentinel(peer.get("runid")));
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
        .map(peer ->
            new RunnerChoice.Peer(
                peer.getKey().compareTo(config.control()) < 0, peer.getValue().state()))
        .toList();
  }

  private void stopJobs() {
    if (siteJob != null) {
      siteJob.stop();
      siteJob = null;
    }
    stopBackups();
  }

  private void stopBackups() {
    if (job != null) {
      LOG.info(
          "This sentinel stops running the scheduled backups to {}", own.status().destination());
      job.stop();
      job = null;
    }
  }
}
