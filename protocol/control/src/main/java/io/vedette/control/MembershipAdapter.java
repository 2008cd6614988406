package io.vedette.control;

import akka.Done;
import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import io.vedette.control.JoinPlan.Step;
import io.vedette.control.JoinPlan.Word;
import io.vedette.control.wire.ControlTransport;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.process.CpuTimes;
import java.io.IOException;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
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
   * What sentinels are asked: whether they count the one who asks. Those that speak TLS and those
   * that speak plainly cannot be members of one cluster.
   */
  private static final String SUBJECT = "membership";

  private static final String SUBJECT_BY_TLS = "membership by TLS";

  /**
   * A process that starts has more urgent things to do: it looks for a {@link DeferredStart} after
   * some time between these, again and again, so that those of one machine begin one by one.
   */
  private static final int MIN_LOOK_MS = 2_000;

  private static final int MAX_LOOK_MS = 6_000;

  private static final int JOINING_MS = 1_000;
  private static final int MEMBER_MS = 5_000;

  /** Added to what sentinels are asked. */
  private static final String LEAVES = " leaves";

  /** For the word that this process leaves. */
  private static final int HANDOFF_TIMEOUT_MS = 500;

  /**
   * A member that is unreachable for this long is removed if it blocks others from joining. It must
   * rejoin later.
   */
  private static final int OBSTACLE_MS = 30_000;

  private final ControlTransport wire;
  private final String name;
  private final Collection<String> roles;
  private final List<Endpoint> sentinels;
  private final ScheduledExecutorService thread =
      Executors.newSingleThreadScheduledExecutor(
          task -> Thread.ofPlatform().daemon().name("membership").unstarted(task));

  private final MemberHistory history = new MemberHistory();

  /** Empty until it has begun, and between two attempts. */
  private volatile Optional<MemberSystemAdapter> system = Optional.empty();

  /** Belongs to the thread, as the next. */
  private JoinPlan plan;

  private boolean isMembershipLogged;

  private MembershipAdapter(
      ControlTransport wire, String name, Collection<String> roles, List<Endpoint> sentinels) {
    this.wire = wire;
    this.name = name;
    this.roles = List.copyOf(roles);
    this.sentinels = List.copyOf(sentinels);
  }

  /**
   * Becomes a member soon, and leaves in order when the process ends.
   *
   * @param process its actor system
   * @param roles {@code node}, {@code proxy}, {@code sentinel}
   * @param sentinels control addresses of all, the same order everywhere
   */
  public static MembershipAdapter join(
      ActorSystem<?> process,
      ControlTransport wire,
      String name,
      Collection<String> roles,
      List<Endpoint> sentinels) {
    MembershipAdapter membership = new MembershipAdapter(wire, name, roles, sentinels);
    wire.queries()
        .answer(
            membership.subject(),
            requester -> CompletableFuture.completedFuture(membership.answer(requester)));
    String all = sentinels.stream().map(Endpoint::toString).collect(Collectors.joining(" "));
    wire.queries()
        .answer(SentinelDiscovery.SUBJECT, requester -> CompletableFuture.completedFuture(all));
    CoordinatedShutdown.get(process)
        .addTask(CoordinatedShutdown.PhaseClusterLeave(), "leave", membership::leave);
    membership.beginAt(new DeferredStart(CpuTimes.machineIdleMs(), nowMs()));
    return membership;
  }

  private void beginAt(DeferredStart moment) {
    later(
        ThreadLocalRandom.current().nextInt(MIN_LOOK_MS, MAX_LOOK_MS),
        () -> {
          if (moment.hasCome(CpuTimes.machineIdleMs(), nowMs())) {
            turn();
          } else {
            beginAt(moment);
          }
        });
  }

  private String subject() {
    return wire.tls().isPresent() ? SUBJECT_BY_TLS : SUBJECT;
  }

  private void again(int afterMs) {
    later(afterMs, this::turn);
  }

  private void later(int afterMs, Runnable task) {
    if (!thread.isShutdown()) {
      thread.schedule(task, afterMs, TimeUnit.MILLISECONDS);
    }
  }

  private void turn() {
    try {
      if (wire.hasYielded()) {
        // The process that took over this control address is now the member.
        end();
        again(JOINING_MS);
        return;
      }
      if (system.isEmpty()) {
        system = Optional.of(MemberSystemAdapter.start(wire, name, roles, history));
        plan = new JoinPlan(wire.control(), sentinels, nowMs());
      }
      ask(system.get())
          .thenAcceptAsync(words -> follow(system.get(), words), thread)
          .exceptionallyAsync(this::failed, thread);
    } catch (IOException | RuntimeException e) {
      failed(e);
    }
  }

  private Void failed(Throwable cause) {
    if (!thread.isShutdown()) {
      LOG.warn("Cannot join the cluster membership yet, will retry: {}", cause.toString());
      again(MEMBER_MS);
    }
    return null;
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  /** What the sentinels say, in their order. */
  private CompletableFuture<List<Word>> ask(MemberSystemAdapter member) {
    String self = wire.control() + " " + member.uid();
    List<CompletableFuture<Word>> words =
        sentinels.stream().map(sentinel -> ask(sentinel, self)).toList();
    return CompletableFuture.allOf(words.toArray(CompletableFuture[]::new))
        .thenApply(done -> words.stream().map(CompletableFuture::join).toList());
  }

  private CompletableFuture<Word> ask(Endpoint sentinel, String self) {
    return sentinel.equals(wire.control())
        ? CompletableFuture.completedFuture(Word.NOTHING)
        : wire.queries()
            .ask(sentinel, subject(), self)
            .handle((text, failure) -> failure == null ? word(text) : Word.NOTHING);
  }

  private static Word word(String text) {
    return Arrays.stream(Word.values())
        .filter(word -> text.equals(text(word)))
        .findFirst()
        .orElse(Word.NOTHING);
  }

  private static String text(Word word) {
    return word.name().toLowerCase(Locale.ROOT);
  }

  /**
   * To a process that gives its control address and the number of its incarnation, and perhaps says
   * that it leaves.
   */
  private String answer(String requester) {
    Optional<MemberSystemAdapter> member = system.filter(MemberSystemAdapter::isMember);
    if (member.isEmpty()) {
      return text(Word.APART);
    }
    String[] parts = requester.split(" ");
    Endpoint control = Endpoint.parse(parts[0]);
    long uid = Long.parseLong(parts[1]);
    if (requester.endsWith(LEAVES)) {
      history.onHandoff(control, uid, nowMs());
      member.get().dismiss(control, uid);
    }
    return text(member.get().counts(control, uid) ? Word.COUNTED : Word.NOT_COUNTED);
  }

  private void follow(MemberSystemAdapter member, List<Word> words) {
    boolean isMember = member.isMember();
    if (isMember && !isMembershipLogged) {
      LOG.info("Joined the cluster membership");
    }
    isMembershipLogged = isMember;
    if (isMember && plan.isLeading(words) && member.isAnybodyWaiting()) {
      Set<Endpoint> obstacles = new HashSet<>(history.unreachableSince(nowMs() - OBSTACLE_MS));
      obstacles.removeAll(wire.openPeers());
      obstacles.forEach(member::down);
    }
    switch (plan.next(isMember, words, nowMs())) {
      case Step.Wait() -> {}
      case Step.Join(Endpoint through) -> member.join(through);
      case Step.StartOver() -> {
        LOG.info("This process was removed from the cluster membership; rejoining");
        end();
      }
    }
    again(isMember || plan.isOverdue(nowMs()) ? MEMBER_MS : JOINING_MS);
  }

  /** Who is a member, and who was one, by control address; times as of {@link System#nanoTime}. */
  public Map<Endpoint, KnownMember> members() {
    return history.all();
  }

  /** Removes a process that is known to be dead from the membership, unless it has restarted. */
  public void down(Endpoint control) {
    system.ifPresent(member -> member.down(control));
  }

  private void end() {
    Optional<MemberSystemAdapter> ending = system;
    system = Optional.empty();
    try {
      if (ending.isPresent() && !ending.get().end()) {
        LOG.warn("Timed out shutting down the previous cluster membership");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }

  /** The first sentinel that has heard it is enough. */
  private CompletionStage<Done> leave() {
    thread.shutdownNow();
    if (wire.hasYielded() || system.filter(MemberSystemAdapter::isMember).isEmpty()) {
      return CompletableFuture.completedFuture(Done.getInstance());
    }
    String handoff = wire.control() + " " + system.get().uid() + LEAVES;
    return CompletableFuture.anyOf(
            sentinels.stream()
                .filter(sentinel -> !sentinel.equals(wire.control()))
                .map(sentinel -> wire.queries().ask(sentinel, subject(), handoff))
                .toArray(CompletableFuture[]::new))
        .orTimeout(HANDOFF_TIMEOUT_MS, TimeUnit.MILLISECONDS)
        .handle((heard, failure) -> Done.getInstance());
  }
}
