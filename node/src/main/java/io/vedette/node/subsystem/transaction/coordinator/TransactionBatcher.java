package io.vedette.node.subsystem.transaction.coordinator;

import io.vedette.auth.acl.Account;
import io.vedette.node.subsystem.transaction.coordinator.TransactionBatch.Member;
import io.vedette.node.subsystem.transaction.execution.ClientCall;
import io.vedette.node.subsystem.transaction.execution.TransactionSteps;
import io.vedette.node.subsystem.transaction.workspace.MemoryReservation;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.TransactionRequest;
import io.vedette.store.command.Session;
import io.vedette.store.reply.NumberedCommands;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Groups writing transactions on the same shards into batches. While the batches in a window
 * acquire their locks, the next one fills, so an idle shard adds no delay and a busy one commits
 * many transactions at once.
 *
 * <p>The window is one batch between nearby masters. It grows with the round trip, so that a
 * transaction does not wait for the round trips of an unrelated one. Confined to the shard's
 * thread.
 */
final class TransactionBatcher {
  private static final int MAX_MEMBERS = 64;

  /** The window has one more batch for each millisecond of the round trip, up to this size. */
  private static final int MAX_WINDOW = 32;

  /**
   * The limit on the total size of a batch's commands, within which they need no memory
   * reservation.
   */
  private static final long MAX_BYTES = MemoryReservation.FREE_BYTES;

  /** The longest time for which a transaction waits for earlier batches on its keys. */
  private static final int MAX_WAIT_TICKS = 10;

  /** What the members of a batch have in common. */
  private record Group(
      Session proxy,
      NumberedCommands numbering,
      boolean mayAnswerEarly,
      int protocol,
      ConfirmPolicy policy,
      String user,
      int handovers,
      Set<String> shards) {}

  private static final class Queue {
    private List<Member> waiting = new ArrayList<>();

    /** The keys of each batch that has not reached its decision. */
    private final Map<List<Member>, Set<String>> undecided = new IdentityHashMap<>();

    /** The undecided batches that have started since the last tick. Only they fill the window. */
    private final Set<List<Member>> recent = Collections.newSetFromMap(new IdentityHashMap<>());

    private int waitedTicks;
    private boolean isPosted;
  }

  private final Consumer<Runnable> post;
  private final LongSupplier roundTripMs;
  private final BiConsumer<List<Member>, Runnable> start;
  private final Map<Group, Queue> queues = new LinkedHashMap<>();

  /**
   * @param post runs a task after the transactions that have already arrived are added
   * @param start starts a batch, and runs the callback when the batch no longer waits for locks
   */
  TransactionBatcher(
      Consumer<Runnable> post, LongSupplier roundTripMs, BiConsumer<List<Member>, Runnable> start) {
    this.roundTripMs = roundTripMs;
    this.post = post;
    this.start = start;
  }

  /** Queues a transaction; returns false if it must run alone. */
  boolean tryAdd(Member member) {
    TransactionRequest request = member.call().request();
    TransactionSteps steps = member.steps();
    if (!request.watchedKeys().isEmpty()
        || !request.undeclaredKeys().isEmpty()
        || member.bytes() > MAX_BYTES
        || !steps.isWrite()
        || steps.needsAllShards()) {
      return false;
    }
    Group group = groupOf(member);

    if (group.shards.size() < 2 && !steps.runsScript()) {
      return false;
    }
    Queue queue = queues.computeIfAbsent(group, _ -> new Queue());
    queue.waiting.add(member);
    if (queue.recent.size() < window()) {
      postStart(group, queue);
    }
    return true;
  }

  /** Starts some members of an aborted batch as a batch of their own. */
  void restart(List<Member> members) {
    Group group = groupOf(members.getFirst());
    startBatch(group, queues.computeIfAbsent(group, _ -> new Queue()), members);
  }

  private static Group groupOf(Member member) {
    ClientCall call = member.call();
    TransactionSteps steps = member.steps();
    Account actor = steps.actor();
    String user = actor == null ? "" : actor.user().name() + " " + actor.user().rights();
    return new Group(
        call.proxy(),
        call.number() == null ? null : call.number().source(),
        call.request().mayAnswerEarly(),
        call.protocol(),
        call.policy(),
        user,
        steps.topology().handovers(),
        member.shards());
  }

  private long window() {
    return Math.min(MAX_WINDOW, 1 + roundTripMs.getAsLong());
  }

  private void postStart(Group group, Queue queue) {
    if (!queue.isPosted) {
      queue.isPosted = true;
      post.accept(() -> startNext(group, queue));
    }
  }

  private void startNext(Group group, Queue queue) {
    queue.isPosted = false;
    List<Member> ready = new ArrayList<>();
    List<Member> later = new ArrayList<>();
    // Transactions on a hot key do better in one batch than in the lock queue. But only that queue
    // is fair and has a timeout, so they do start: the later, the more batches are in it already.
    boolean isOverdue = queue.waitedTicks >= Math.min(MAX_WAIT_TICKS, queue.undecided.size());
    queue.waiting.forEach(
        member -> (isOverdue || isIndependent(member, queue) ? ready : later).add(member));
    queue.waiting = later;
    if (later.isEmpty()) {
      queue.waitedTicks = 0;
    }
    for (int from = 0; from < ready.size(); ) {
      int end = endOfBatch(ready, from);
      startBatch(group, queue, List.copyOf(ready.subList(from, end)));
      from = end;
    }
    if (queue.waiting.isEmpty() && queue.undecided.isEmpty()) {
      queues.remove(group, queue);
    }
  }

  private static int endOfBatch(List<Member> members, int from) {
    int limit = Math.min(members.size(), from + MAX_MEMBERS);
    long bytes = 0;
    for (int i = from; i < limit; i++) {
      bytes += members.get(i).bytes();
      if (bytes > MAX_BYTES) {
        return i;
      }
    }
    return limit;
  }

  private void startBatch(Group group, Queue queue, List<Member> members) {
    queue.undecided.put(members, keysOf(members));
    queue.recent.add(members);
    start.accept(
        members,
        () -> {
          if (queue.undecided.remove(members) != null) {
            queue.recent.remove(members);
            postStart(group, queue);
          }
        });
  }

  private static boolean isIndependent(Member member, Queue queue) {
    Set<String> keys = member.keys();
    return queue.undecided.values().stream().allMatch(other -> Collections.disjoint(other, keys));
  }

  private static Set<String> keysOf(List<Member> members) {
    Set<String> keys = new HashSet<>();
    members.forEach(member -> member.steps().all().forEach(step -> keys.addAll(step.keys())));
    return keys;
  }

  /** Reopens the window, so that one locked key does not hold up the others. */
  void tick() {
    queues.forEach((group, queue) -> {
      queue.recent.clear();
      queue.waitedTicks++;
      postStart(group, queue);
    });
  }
}
