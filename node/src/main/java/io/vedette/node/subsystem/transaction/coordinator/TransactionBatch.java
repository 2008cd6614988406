package io.vedette.node.subsystem.transaction.coordinator;

import io.vedette.node.subsystem.transaction.common.ProxyResults;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.execution.Branches;
import io.vedette.node.subsystem.transaction.execution.ClientCall;
import io.vedette.node.subsystem.transaction.execution.TransactionSteps;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.UndeclaredKeys;
import io.vedette.store.reply.NumberedCommands.Deferred;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/**
 * The clients' transactions that share one two-phase commit. Their steps run one after the other,
 * as if they were a single transaction, and each client gets the replies of its own steps.
 */
final class TransactionBatch {
  /** The transaction of one client. */
  record Member(ClientCall call, TransactionSteps steps) {
    /** Returns the declared keys. */
    Set<String> keys() {
      Set<String> keys = new HashSet<>();
      steps.all().forEach(step -> keys.addAll(step.keys()));
      return keys;
    }

    /** Returns the shards of the declared keys. */
    Set<String> shards() {
      Set<String> shards = new TreeSet<>();
      steps.all().forEach(step -> step.keys().forEach(key -> shards.add(steps.ownerOf(key))));
      return shards;
    }

    int bytes() {
      return call.request().commands().length;
    }
  }

  /**
   * What an attempt of the batch has produced.
   *
   * @param replies by step
   */
  record Outcome(byte[][] replies, List<String> writtenShards, UndeclaredKeys undeclaredKeys) {}

  private final TransactionContext context;
  private final ProxyResults results;
  private final List<Member> members;
  private final TransactionSteps steps;

  /** The index of each member's first step, followed by the number of all steps. */
  private final int[] firstSteps;

  /** The results that were recorded with the commit, by member; null if none were. */
  private byte[][] recorded;

  TransactionBatch(TransactionContext context, ProxyResults results, List<Member> members) {
    this.context = context;
    this.results = results;
    this.members = members;
    this.steps =
        members.size() == 1
            ? members.getFirst().steps
            : new TransactionSteps(members.stream().map(Member::steps).toList());

    this.firstSteps = new int[members.size() + 1];
    for (int i = 0; i < members.size(); i++) {
      firstSteps[i + 1] = firstSteps[i] + members.get(i).steps.all().size();
    }
  }

  List<Member> members() {
    return members;
  }

  boolean isShared() {
    return members.size() > 1;
  }

  /**
   * Whether the members are scripts that declare one shard. They share a commit because they may
   * publish on one channel, and do better alone if they wait for anything else.
   */
  boolean isOnlyForMessages() {
    return isShared() && members.getFirst().shards().size() < 2;
  }

  /**
   * Groups the members by their most used key. The members of a group would wait for each other
   * even if they ran alone.
   */
  Collection<List<Member>> byHottestKey() {
    if (!isShared()) {
      return List.of(members);
    }
    Map<String, Integer> uses = new HashMap<>();
    members.forEach(member -> member.keys().forEach(key -> uses.merge(key, 1, Integer::sum)));
    Comparator<String> byUses =
        Comparator.<String>comparingInt(uses::get).thenComparing(Comparator.naturalOrder());
    Map<String, List<Member>> groups = new LinkedHashMap<>();
    for (Member member : members) {
      groups
          .computeIfAbsent(member.keys().stream().max(byUses).orElse(""), _ -> new ArrayList<>())
          .add(member);
    }
    return groups.values();
  }

  /**
   * Whether a failure is a temporary one of the shards that every member needs. The proxy then
   * retries the members, and they form a batch again.
   */
  boolean concernsAllMembers(Failure failure, Branches branches) {
    Set<String> shards = members.getFirst().shards();
    return failure instanceof Failure.Rejected(Refusal refusal)
        && refusal.is(ErrorCode.TRYAGAIN)
        && !branches.any(branch -> !shards.contains(branch.shard));
  }

  /** Returns the first member's call. The others have the same connection, protocol and policy. */
  ClientCall call() {
    return members.getFirst().call;
  }

  TransactionSteps steps() {
    return steps;
  }

  /** Lets a later master tell the proxy that these transactions have committed. */
  void recordCommit(Outcome outcome) {
    recorded = results(outcome);
    context.commands.replyRecorder().recordCommit(numbers(), recorded);
  }

  private List<Deferred> numbers() {
    return members.stream().map(member -> member.call.number()).toList();
  }

  /** Sends each member its result. */
  void answer(Outcome outcome) {
    send(recorded != null ? recorded : results(outcome));
  }

  void fail(Outcome outcome, Failure failure) {
    ReplyBuffer out = new ReplyBuffer();
    if (failure instanceof Failure.WatchBroken) {
      writeHead(outcome, out);
      out.nullArray();
    } else {
      out.error(
          failure instanceof Failure.Rejected(Refusal refusal)
              ? refusal
              : TransactionErrors.retry("a key is locked"));
    }
    send(Collections.nCopies(members.size(), out.toByteArray()).toArray(byte[][]::new));
  }

  private byte[][] results(Outcome outcome) {
    byte[][] all = new byte[members.size()][];
    ReplyBuffer out = new ReplyBuffer();
    for (int member = 0; member < all.length; member++) {
      writeHead(outcome, out);
      if (members.get(member).call.request().isMulti()) {
        out.array(firstSteps[member + 1] - firstSteps[member]);
      }
      for (int i = firstSteps[member]; i < firstSteps[member + 1]; i++) {
        out.raw(outcome.replies[i]);
      }
      all[member] = out.toByteArray();
      out.clear();
    }
    return all;
  }

  /** Writes the head of a result; the client's reply follows. */
  private void writeHead(Outcome outcome, ReplyBuffer out) {
    out.protocol(call().protocol());
    out.array(3);
    boolean isUnsure =
        outcome.undeclaredKeys == UndeclaredKeys.NONE && isShared() && steps.runsScript();
    out.integer((isUnsure ? UndeclaredKeys.POSSIBLE : outcome.undeclaredKeys).ordinal());
    out.array(outcome.writtenShards.size());
    outcome.writtenShards.forEach(out::bulk);
  }

  private void send(byte[][] all) {
    if (recorded != null) {
      context.commands.replyRecorder().recordSent(numbers(), recorded, context.commands.mayWrite());
    }
    for (int i = 0; i < all.length; i++) {
      ClientCall call = members.get(i).call;
      results.send(call.proxy(), call.waitId(), all[i]);
    }
  }
}
