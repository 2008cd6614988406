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
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Groups small writing transactions on the same shards into batches. While the batches in a window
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
   * The size limit of one batched transaction, which keeps the commands of a batch within {@link
   * MemoryReservation#FREE_BYTES}.
   */
  private static final long MAX_MEMBER_BYTES = MemoryReservation.FREE_BYTES / MAX_MEMBERS;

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
    ClientCall call = member.call();
    TransactionRequest request = call.request();
    TransactionSteps steps = member.steps();
    if (!request.watchedKeys().isEmpty()
        || !request.undeclaredKeys().isEmpty()
        || request.commands().length > MAX_MEMBER_BYTES
        || !steps.isWrite()
        || steps.needsAllShards()) {
      return false;
    }
    Set<String> shards = new TreeSet<>();
    steps.all().forEach(step -> step.keys().forEach(key -> shards.add(steps.ownerOf(key))));

    if (shards.size() < 2) {
      return false;
    }
    Account actor = steps.actor();
    String user = actor == null ? "" : actor.user().name() + " " + actor.user().rights();
    Group group =
        new Group(
            call.proxy(),
            call.number() == null ? null : call.number().source(),
            request.mayAnswerEarly(),
            call.protocol(),
            call.policy(),
            user,
            steps.topology().handovers(),
            shards);
    Queue queue = queues.computeIfAbsent(group, _ -> new Queue());
    queue.waiting.add(member);
    if (queue.undecided.size() < window()) {
      postStart(group, queue);
    }
    return true;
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
    // Transactions on a hot key would only wait for each other's locks. They do better in one
    // batch.
    queue.waiting.forEach(member -> (isIndependent(member, queue) ? ready : later).add(member));
    queue.waiting = later;
    for (int from = 0; from < ready.size(); from += MAX_MEMBERS) {
      List<Member> members =
          List.copyOf(ready.subList(from, Math.min(ready.size(), from + MAX_MEMBERS)));
      queue.undecided.put(members, keysOf(members));
      start.accept(
          members,
          () -> {
            if (queue.undecided.remove(members) != null) {
              postStart(group, queue);
            }
          });
    }
    if (queue.waiting.isEmpty() && queue.undecided.isEmpty()) {
      queues.remove(group, queue);
    }
  }

  private static boolean isIndependent(Member member, Queue queue) {
    if (queue.undecided.isEmpty()) {
      return true;
    }
    Set<String> keys = keysOf(List.of(member));
    return queue.undecided.values().stream().allMatch(other -> Collections.disjoint(other, keys));
  }

  private static Set<String> keysOf(List<Member> members) {
    Set<String> keys = new HashSet<>();
    members.forEach(member -> member.steps().all().forEach(step -> keys.addAll(step.keys())));
    return keys;
  }

  /** Starts all waiting transactions, so that one locked key does not hold up the others. */
  void tick() {
    queues.forEach(
        (group, queue) -> {
          queue.undecided.clear();
          postStart(group, queue);
        });
  }
}
