package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.reply.RecordedReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The clients' transactions that share one two-phase commit. Their steps run one after the other,
 * as if they were a single transaction, and each client gets the replies of its own steps.
 */
final class TransactionBatch {
  /** The transaction of one client. */
  record Member(ClientCall call, TransactionSteps steps) {}

  /**
   * What a run of the batch has produced.
   *
   * @param replies by step; null while a participant has not replied
   */
  record Outcome(byte[][] replies, List<String> writtenShards, boolean usedUndeclaredKeys) {}

  private final TransactionContext context;
  private final ProxyResults results;
  private final List<Member> members;
  private final TransactionSteps steps;

  /** The index of each member's first step, followed by the number of all steps. */
  private final int[] firstSteps;

  /** The latest recorded result, by member; null if none was. */
  private final byte[][] recorded;

  TransactionBatch(TransactionContext context, ProxyResults results, List<Member> members) {
    this.context = context;
    this.results = results;
    this.members = members;
    this.steps =
        members.size() == 1
            ? members.getFirst().steps
            : new TransactionSteps(members.stream().map(Member::steps).toList());
    this.recorded = new byte[members.size()][];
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

  /** Returns the first member's call. The others have the same connection, protocol and policy. */
  ClientCall call() {
    return members.getFirst().call;
  }

  TransactionSteps steps() {
    return steps;
  }

  boolean isRecorded() {
    return recorded[0] != null;
  }

  /** Lets a later master tell the proxy that these transactions have committed. */
  void recordCommit(String id, Outcome outcome) {
    Map<String, Integer> earlierReplies = new TreeMap<>();
    for (int i = 0; i < members.size(); i++) {
      recorded[i] =
          hasAllReplies(i, outcome)
              ? result(i, outcome)
              : partialResult(i, id, outcome, earlierReplies).encode();
      context.commands.replyRecorder().recordCommit(members.get(i).call.number(), recorded[i]);
    }
  }

  /**
   * @param earlierReplies counts the replies that each participant owes to earlier members
   */
  private PartialResult partialResult(
      int index, String id, Outcome outcome, Map<String, Integer> earlierReplies) {
    Member member = members.get(index);
    ReplyBuffer head = head(outcome);
    member.steps.writeHead(member.call.request().isMulti(), head);
    List<PartialResult.Step> parts = new ArrayList<>();
    earlierReplies.forEach((shard, count) -> parts.add(PartialResult.Step.skipping(shard, count)));
    for (int i = firstSteps[index]; i < firstSteps[index + 1]; i++) {
      TransactionStep step = steps.all().get(i);
      if (outcome.replies[i] == null) {
        parts.add(new PartialResult.Step(step.command(), step.shard(), RecordedReply.NO_REPLY));
        earlierReplies.merge(step.shard(), 1, Integer::sum);
      } else {
        parts.add(new PartialResult.Step(step.command(), context.shard(), outcome.replies[i]));
      }
    }
    return new PartialResult(id, call().protocol(), call().policy(), head.toByteArray(), parts);
  }

  /** Replaces the records of {@link #recordCommit} with results that are not sent yet. */
  void recordResults(Outcome outcome) {
    for (int i = 0; i < members.size(); i++) {
      if (recorded[i] != null && hasAllReplies(i, outcome)) {
        recorded[i] = result(i, outcome);
        record(members.get(i).call, RecordedReply.UNSENT, recorded[i]);
      }
    }
  }

  /** Sends each member its result, or the error if one of its replies is missing. */
  void answer(Outcome outcome, String error) {
    for (int i = 0; i < members.size(); i++) {
      send(i, hasAllReplies(i, outcome) ? result(i, outcome) : failure(outcome, error));
    }
  }

  void fail(Outcome outcome, String error) {
    for (int i = 0; i < members.size(); i++) {
      send(i, failure(outcome, error));
    }
  }

  private boolean hasAllReplies(int index, Outcome outcome) {
    return !Arrays.asList(outcome.replies)
        .subList(firstSteps[index], firstSteps[index + 1])
        .contains(null);
  }

  private byte[] result(int index, Outcome outcome) {
    Member member = members.get(index);
    ReplyBuffer out = head(outcome);
    byte[][] replies =
        Arrays.copyOfRange(outcome.replies, firstSteps[index], firstSteps[index + 1]);
    member.steps.merge(replies, member.call.request().isMulti(), out);
    return out.toByteArray();
  }

  private byte[] failure(Outcome outcome, String error) {
    boolean isNull = error.equals(TransactionErrors.WATCH_BROKEN);
    ReplyBuffer out = isNull ? head(outcome) : new ReplyBuffer();
    if (isNull) {
      out.nullArray();
    } else {
      out.error(error);
    }
    return out.toByteArray();
  }

  /** Writes the head of a result; the client's reply follows. */
  private ReplyBuffer head(Outcome outcome) {
    ReplyBuffer out = new ReplyBuffer();
    out.protocol(call().protocol());
    out.array(3);
    // The flag is 1 if undeclared keys were used, and 2 if a script may have used a key that only
    // another transaction of the batch has declared.
    out.integer(outcome.usedUndeclaredKeys ? 1 : isShared() && steps.hasUndeclaredKeys() ? 2 : 0);
    out.array(outcome.writtenShards.size());
    outcome.writtenShards.forEach(out::bulk);
    return out;
  }

  private void send(int index, byte[] result) {
    ClientCall call = members.get(index).call;
    if (recorded[index] != null) {
      long position = call.number().source().deferredPosition();
      record(call, position, result[0] == '-' ? recorded[index] : result);
    }
    results.send(call.proxy(), call.waitId(), result);
  }

  private void record(ClientCall call, long position, byte[] result) {
    RecordedReply reply = new RecordedReply(call.number().number(), position, result);
    context
        .commands
        .replyRecorder()
        .recordResult(call.number().source().sequenceId(), reply, context.commands.mayWrite());
  }
}
