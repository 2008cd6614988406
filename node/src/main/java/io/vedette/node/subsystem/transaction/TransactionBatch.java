package io.vedette.node.subsystem.transaction;

import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.UndeclaredKeys;
import io.vedette.store.reply.NumberedCommands;
import io.vedette.store.reply.RecordedReply;
import java.util.List;

/**
 * The clients' transactions that share one two-phase commit. Their steps run one after the other,
 * as if they were a single transaction, and each client gets the replies of its own steps.
 */
final class TransactionBatch {
  /** The transaction of one client. */
  record Member(ClientCall call, TransactionSteps steps) {}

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

  /** The result that was recorded with the commit, by member; null if none was. */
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

  /** Lets a later master tell the proxy that these transactions have committed. */
  void recordCommit(Outcome outcome) {
    for (int i = 0; i < members.size(); i++) {
      recorded[i] = result(i, outcome);
      context.commands.replyRecorder().recordCommit(members.get(i).call.number(), recorded[i]);
    }
  }

  /** Sends each member its result. */
  void answer(Outcome outcome) {
    for (int i = 0; i < members.size(); i++) {
      send(i, recorded[i] != null ? recorded[i] : result(i, outcome));
    }
  }

  void fail(Outcome outcome, Failure failure) {
    ReplyBuffer out;
    if (failure instanceof Failure.WatchBroken) {
      out = head(outcome);
      out.nullArray();
    } else {
      out = new ReplyBuffer();
      out.error(
          failure instanceof Failure.Rejected(String error)
              ? error
              : TransactionErrors.retry("a key is locked"));
    }
    for (int i = 0; i < members.size(); i++) {
      send(i, out.toByteArray());
    }
  }

  private byte[] result(int index, Outcome outcome) {
    ReplyBuffer out = head(outcome);
    if (members.get(index).call.request().isMulti()) {
      out.array(firstSteps[index + 1] - firstSteps[index]);
    }
    for (int i = firstSteps[index]; i < firstSteps[index + 1]; i++) {
      out.raw(outcome.replies[i]);
    }
    return out.toByteArray();
  }

  /** Writes the head of a result; the client's reply follows. */
  private ReplyBuffer head(Outcome outcome) {
    ReplyBuffer out = new ReplyBuffer();
    out.protocol(call().protocol());
    out.array(3);
    boolean isUnsure =
        outcome.undeclaredKeys == UndeclaredKeys.NONE && isShared() && steps.runsScript();
    out.integer((isUnsure ? UndeclaredKeys.POSSIBLE : outcome.undeclaredKeys).ordinal());

    out.array(outcome.writtenShards.size());
    outcome.writtenShards.forEach(out::bulk);
    return out;
  }

  private void send(int index, byte[] result) {
    ClientCall call = members.get(index).call;
    if (recorded[index] != null) {
      NumberedCommands source = call.number().source();
      RecordedReply reply =
          new RecordedReply(call.number().number(), source.deferredPosition(), recorded[index]);
      context
          .commands
          .replyRecorder()
          .recordResult(source.sequenceId(), reply, context.commands.mayWrite());
    }
    results.send(call.proxy(), call.waitId(), result);
  }
}
