package io.vedette.node.subsystem.transaction;

import io.vedette.auth.acl.Account;
import io.vedette.node.subsystem.transaction.TransactionBatch.Member;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.TransactionRequest;
import io.vedette.store.command.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.Consumer;

/**
 * Groups small writing transactions on the same shards into batches. While one batch acquires its
 * locks, the next one fills, so an idle shard adds no delay and a busy one commits many
 * transactions at once. Confined to the shard's thread.
 */
final class TransactionBatcher {
  private static final int MAX_MEMBERS = 64;

  /**
   * The size limit of one batched transaction, which keeps the commands of a batch within {@link
   * MemoryReservation#FREE_BYTES}.
   */
  private static final long MAX_MEMBER_BYTES = MemoryReservation.FREE_BYTES / MAX_MEMBERS;

  /** What the members of a batch have in common. */
  private record Group(
      Session proxy,
      boolean isNumbered,
      int protocol,
      ConfirmPolicy policy,
      String user,
      int handovers,
      Set<String> shards) {}

  private static final class Queue {
    private final ArrayDeque<Member> waiting = new ArrayDeque<>();

    /**
     * The batch that is acquiring its locks, for which the queued transactions wait; null if the
     * next batch is about to start.
     */
    private List<Member> locking;
  }

  private final String self;
  private final Consumer<Runnable> post;
  private final BiConsumer<List<Member>, Runnable> start;
  private final Map<Group, Queue> queues = new LinkedHashMap<>();

  /**
   * @param self the coordinator's shard
   * @param post runs a task after the transactions that have already arrived are added
   * @param start starts a batch, and runs the callback when the batch no longer waits for locks
   */
  TransactionBatcher(
      String self, Consumer<Runnable> post, BiConsumer<List<Member>, Runnable> start) {
    this.self = self;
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
        || !request.mayRedirect()
        || request.commands().length > MAX_MEMBER_BYTES
        || !steps.isWrite()
        || steps.isSplitGroupRead()) {
      return false;
    }
    Set<String> shards = new TreeSet<>();
    for (TransactionStep step : steps.all()) {
      // A step without keys cannot be rolled back. LMOVE or SMOVE in a batch would have to ship the
      // value of its destination.
      if (step.keys().isEmpty() || step.isElementMove()) {
        return false;
      }
      // Do not batch a step that may return values: a participant's replies share one message and
      // one record, whose sizes are limited.
      if (step.shard() != null && !step.shard().equals(self) && step.mayReturnValues()) {
        return false;
      }
      step.keys().forEach(key -> shards.add(steps.ownerOf(key)));
    }
    if (shards.size() < 2) {
      return false;
    }
    Account actor = steps.actor();
    String user = actor == null ? "" : actor.user().name() + " " + actor.user().rights();
    Group group =
        new Group(
            call.proxy(),
            call.number() != null,
            call.protocol(),
            call.policy(),
            user,
            steps.topology().handovers(),
            shards);
    Queue queue = queues.get(group);
    if (queue == null) {
      queue = new Queue();
      queues.put(group, queue);
      post.accept(() -> startNext(group));
    }
    queue.waiting.add(member);
    return true;
  }

  private void startNext(Group group) {
    Queue queue = queues.get(group);
    if (queue.waiting.isEmpty()) {
      queues.remove(group);
    }
    while (!queue.waiting.isEmpty()) {
      List<Member> members = new ArrayList<>();
      while (members.size() < MAX_MEMBERS && !queue.waiting.isEmpty()) {
        members.add(queue.waiting.remove());
      }
      queue.locking = members;
      start.accept(
          members,
          () -> {
            if (queue.locking == members) {
              release(group, queue);
            }
          });
    }
  }

  private void release(Group group, Queue queue) {
    if (queue.locking != null) {
      queue.locking = null;
      post.accept(() -> startNext(group));
    }
  }

  /** Starts all waiting transactions, so that one locked key does not hold up the others. */
  void tick() {
    queues.forEach(this::release);
  }
}
