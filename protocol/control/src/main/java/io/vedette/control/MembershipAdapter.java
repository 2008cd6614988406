package io.vedette.control;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.concurrent.CompletableFuture.completedFuture;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import io.vedette.control.JoinPlan.Answer;
import io.vedette.control.JoinPlan.Step;
import io.vedette.control.message.Role;
import io.vedette.control.wire.ControlTransport;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.runtime.MonotonicClock;
import io.vedette.runtime.process.CpuQuota;
import io.vedette.runtime.process.CpuTimes;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.net.URLDecoder;
import java.net.URLEncoder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Manages this process's membership in the Akka cluster. Membership runs in a separate actor
 * system. The process can therefore serve clients before it has joined, and can rejoin after the
 * other members have removed it, without affecting its clients.
 */
public final class MembershipAdapter {
  private static final Logger LOG = LoggerFactory.getLogger("Membership");

  /**
   * The suffix of a membership query, {@code CONTROL UID [ATTRIBUTE...]}, that announces a
   * shutdown.
   */
  private static final String LEAVES = " leaves";

  /**
   * The query by which a sentinel asks a process to join the Akka cluster now. Otherwise the
   * process joins when its CPU is idle.
   */
  private static final String INVITATION = "membership invitation";

  /** The query by which an overdue process asks the first sentinel for a permit to start. */
  private static final String PERMIT = "membership permit";

  private static final String PERMIT_DENIED = "denied";

  /**
   * The shortest interval between polls of {@link DeferredStart}. The intervals are random, so that
   * processes start one by one.
   */
  private static final int MIN_START_POLL_MS = 2_000;

  private static final int MAX_START_POLL_MS = 6_000;
  private static final int JOIN_INTERVAL_MS = 1_000;
  private static final int CHECK_INTERVAL_MS = 5_000;
  private static final int SETTLED_QUERY_INTERVAL_MS = 120_000;
  private static final int LEAVE_TIMEOUT_MS = 500;

  private final ControlTransport wire;
  private final MemberAttributes self;
  private final SentinelDirectory directory;
  private final StartPermits permits = new StartPermits();
  private final ScheduledExecutorService thread = MemberContext.current().newWorker("membership");
  private final boolean isEmbedded = MemberContext.current().isEmbedded();

  /** The last result of {@link #checkMayStart}, for threads that must not read files. */
  private volatile boolean mayStart;

  private volatile Consumer<MembershipEvent> subscriber = _ -> {};
  private volatile boolean isStarted;

  /** The membership's actor system; empty before the start and between two attempts to join. */
  private volatile Optional<MemberSystemAdapter> system = Optional.empty();

  // Confined to the membership thread.
  private List<Endpoint> sentinels = List.of();
  private JoinPlan plan;
  private boolean wasMember;
  private long queriedMs;

  private MembershipAdapter(
      ControlTransport wire, MemberAttributes self, SentinelDirectory directory) {
    this.wire = wire;
    this.self = self;
    this.directory = directory;
    checkMayStart();
  }

  /**
   * Joins in the background, and leaves when the process shuts down.
   *
   * @param process the actor system of the process
   * @param zone the value of {@code availability-zone}
   */
  public static MembershipAdapter join(
      ActorSystem<?> process,
      ControlTransport wire,
      String name,
      List<Role> roles,
      String zone,
      SentinelDirectory sentinels) {
    MemberAttributes self = new MemberAttributes(name, roles, zone, wire.incarnation());
    MembershipAdapter membership = new MembershipAdapter(wire, self, sentinels);

    wire.queries().answer(SentinelDiscovery.SUBJECT, _ -> completedFuture(sentinels.votersText()));
    wire.queries()
        .answer(membership.subject(), query -> completedFuture(membership.answer(query).wireText));
    wire.queries()
        .answer(
            INVITATION,
            _ -> {
              membership.startNow();
              return completedFuture("");
            });
    // The first sentinel starts first, because the others join through it.
    wire.queries()
        .answer(
            PERMIT,
            _ ->
                completedFuture(
                    membership.isStarted || !membership.mayStart
                        ? membership.grant()
                        : PERMIT_DENIED));
    CoordinatedShutdown.get(process)
        .addTask(CoordinatedShutdown.PhaseClusterLeave(), "leave", membership::leave);
    if (!membership.isEmbedded) {
      membership.startWhenIdle();
    }
    return membership;
  }

  /** Sets the receiver of membership events. It is called on several threads and must not block. */
  public void subscribe(Consumer<MembershipEvent> receiver) {
    subscriber = receiver;
  }

  /**
   * Returns the actions that make the sentinels, and this process, start without an idle CPU. All
   * processes list the sentinels in the same order.
   */
  public List<Runnable> startActions() {
    List<Runnable> actions = new ArrayList<>();
    directory.voters().stream()
        .sorted()
        .forEach(sentinel -> actions.add(() -> wire.queries().ask(sentinel, INVITATION, "")));
    actions.add(ThreadLocalRandom.current().nextInt(actions.size() + 1), this::startNow);
    return actions;
  }

  public TopologyVersion topologyVersion() {
    return directory.followedVersion();
  }

  private void startNow() {
    thread.execute(this::start);
  }

  /** Makes this process and the one at the given address join without waiting for an idle CPU. */
  public void invite(Endpoint control) {
    startNow();
    wire.queries().ask(control, INVITATION, "");
  }

  /** Removes a process that is known to be dead from the membership, unless it has restarted. */
  public void down(Endpoint control) {
    system.ifPresent(member -> member.downWhenUnreachable(control));
  }

  /**
   * Returns the subject of the membership query. It differs with and without TLS, because such
   * processes cannot form one cluster.
   */
  private String subject() {
    return wire.tls().isPresent() ? "membership by TLS" : "membership";
  }

  private void startWhenIdle() {
    startWhenIdle(new DeferredStart(CpuTimes.machineIdleMs(), MonotonicClock.nowMs()));
  }

  private void startWhenIdle(DeferredStart deferred) {
    schedule(
        ThreadLocalRandom.current().nextInt(MIN_START_POLL_MS, MAX_START_POLL_MS),
        () -> {
          if (isStarted) {
            return;
          }
          if (!checkMayStart()) {
            // Processes whose quotas are raised together must not all be overdue.
            startWhenIdle();
            return;
          }
          switch (deferred.poll(CpuTimes.machineIdleMs(), MonotonicClock.nowMs())) {
            case WAIT -> {}
            case START -> start();
            case OVERDUE -> startIfPermitted();
          }
          startWhenIdle(deferred);
        });
  }

  /** Starts without a permit if the sentinel is down, or runs a release that has no permits. */
  private void startIfPermitted() {
    directory.voters().stream()
        .findFirst()
        .map(first ->
            first.equals(wire.control())
                ? completedFuture(grant())
                : wire.queries().ask(first, PERMIT, ""))
        .orElse(completedFuture(""))
        .whenCompleteAsync(
            (answer, _) -> {
              if (!PERMIT_DENIED.equals(answer)) {
                start();
              }
            },
            thread);
  }

  private String grant() {
    return permits.tryAcquire(MonotonicClock.nowMs()) ? "" : PERMIT_DENIED;
  }

  /** Akka remoting needs JVM flags and seconds of CPU time, and no failover depends on it. */
  private boolean checkMayStart() {
    mayStart = !isEmbedded && !CpuQuota.isSmall();
    return mayStart;
  }

  private void start() {
    if (!isStarted && checkMayStart()) {
      isStarted = true;
      check();
    }
  }

  private void schedule(int delayMs, Runnable task) {
    thread.schedule(task, delayMs, TimeUnit.MILLISECONDS);
  }

  /** Starts the actor system if necessary, and queries the sentinels unless all is settled. */
  private void check() {
    try {
      if (wire.hasYielded()) {
        // The process that took over this control address is now the member.
        stop();
        schedule(JOIN_INTERVAL_MS, this::check);
        return;
      }
      if (system.filter(MemberSystemAdapter::isTerminated).isPresent()) {
        stopToRejoin();
      }
      if (system.isEmpty() && !checkMayStart()) {
        schedule(CHECK_INTERVAL_MS, this::check);
        return;
      }
      if (system.isEmpty() || !sentinels.equals(directory.voters())) {
        sentinels = directory.voters();
        plan = new JoinPlan(wire.control(), sentinels, MonotonicClock.nowMs());
      }
      if (system.isEmpty()) {
        system =
            Optional.of(MemberSystemAdapter.start(wire, self, event -> subscriber.accept(event)));
      }
      MemberSystemAdapter member = system.get();
      boolean isSettled = wasMember && !plan.isDenied() && member.isSettled(sentinels);
      if (isSettled && MonotonicClock.nowMs() - queriedMs < SETTLED_QUERY_INTERVAL_MS) {
        schedule(CHECK_INTERVAL_MS, this::check);
        return;
      }
      queriedMs = MonotonicClock.nowMs();
      querySentinels(wire.control() + " " + member.uid())
          .thenAcceptAsync(answers -> onAnswers(member, answers), thread)
          .exceptionallyAsync(this::onFailure, thread);
    } catch (IOException | RuntimeException e) {
      onFailure(e);
    }
  }

  private Void onFailure(Throwable cause) {
    if (!thread.isShutdown()) {
      LOG.warn("Cannot join the cluster membership yet, will retry: {}", cause.toString());
      schedule(CHECK_INTERVAL_MS, this::check);
    }
    return null;
  }

  private CompletableFuture<List<Answer>> querySentinels(String query) {
    List<CompletableFuture<Answer>> answers =
        sentinels.stream().map(sentinel -> query(sentinel, query)).toList();
    return CompletableFuture.allOf(answers.toArray(CompletableFuture[]::new))
        .thenApply(_ -> answers.stream().map(CompletableFuture::join).toList());
  }

  private CompletableFuture<Answer> query(Endpoint sentinel, String query) {
    return sentinel.equals(wire.control())
        ? completedFuture(Answer.NO_ANSWER)
        : wire.queries().ask(sentinel, subject(), query).handle((text, _) -> Answer.parse(text));
  }

  private Answer answer(String query) {
    List<String> fields = List.of(query.split(" "));
    Endpoint control = Endpoint.parse(fields.get(0));
    long uid = Long.parseLong(fields.get(1));
    Optional<MemberSystemAdapter> member = system.filter(MemberSystemAdapter::isMember);
    if (query.endsWith(LEAVES)) {
      MemberAttributes attributes =
          MemberAttributes.fromClusterRoles(
              fields.stream().skip(2).map(field -> URLDecoder.decode(field, UTF_8)).toList());
      subscriber.accept(
          new MembershipEvent.Changed(control, uid, attributes, "", MemberState.LEFT));
      member.ifPresent(local -> local.downWhenUnreachable(control, uid));
    }
    // The other sentinels would wait for one that has not joined yet to form the cluster.
    return member
        .map(local -> local.contains(control, uid) ? Answer.INCLUDED : Answer.EXCLUDED)
        .orElse(mayStart ? Answer.NOT_JOINED : Answer.NO_ANSWER);
  }

  private void onAnswers(MemberSystemAdapter member, List<Answer> answers) {
    boolean isMember = member.isMember();
    if (isMember && !wasMember) {
      LOG.info("Joined the cluster membership");
    }
    wasMember = isMember;
    if (isMember && plan.isLeading(answers) && member.hasPendingChange()) {
      // Unreachable members block joins and removals, so down them. One that is still running
      // rejoins later.
      member.unreachable().stream()
          .filter(control -> !wire.openPeers().contains(control))
          .forEach(member::downWhenUnreachable);
    }
    plan.setHasUnreachable(!member.unreachable().isEmpty());
    switch (plan.next(isMember, answers, MonotonicClock.nowMs())) {
      case Step.Wait() -> {}
      case Step.Join(Endpoint through) -> member.join(through);
      case Step.Rejoin() -> stopToRejoin();
    }
    schedule(
        isMember || plan.isOverdue(MonotonicClock.nowMs()) ? CHECK_INTERVAL_MS : JOIN_INTERVAL_MS,
        this::check);
  }

  private void stopToRejoin() {
    LOG.info("This process was removed from the cluster membership; rejoining");
    stop();
    subscriber.accept(new MembershipEvent.Reset());
  }

  private void stop() {
    Optional<MemberSystemAdapter> stopping = system;
    system = Optional.empty();
    wasMember = false;
    try {
      if (stopping.isPresent() && !stopping.get().stop()) {
        LOG.warn("Timed out shutting down the previous cluster membership");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /**
   * Announces the shutdown to the connected sentinels, even before this process has joined. Akka's
   * own leave needs several rounds of gossip and never completes while a member is unreachable.
   */
  private CompletionStage<Done> leave() {
    thread.shutdownNow();
    if (wire.hasYielded()) {
      return completedFuture(Done.getInstance());
    }
    String prefix = wire.control() + " " + system.map(MemberSystemAdapter::uid).orElse(0L) + " ";
    String query =
        self.toClusterRoles().stream()
            .map(attribute -> URLEncoder.encode(attribute, UTF_8))
            .collect(Collectors.joining(" ", prefix, LEAVES));
    return CompletableFuture.allOf(
            directory.voters().stream()
                .filter(wire.openPeers()::contains)
                .map(sentinel -> query(sentinel, query))
                .toArray(CompletableFuture[]::new))
        .orTimeout(LEAVE_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .handle((_, _) -> Done.getInstance());
  }
}
