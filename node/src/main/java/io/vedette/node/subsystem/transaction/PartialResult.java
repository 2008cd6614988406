package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.reply.RecordedReply;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * The result of a committed transaction that still lacks the replies of its participants. The
 * coordinator records it with the commit, so that its successor can complete it for the proxy.
 *
 * @param head the bytes of the result before the reply of the first command
 */
public record PartialResult(
    String transactionId, int protocol, ConfirmPolicy policy, byte[] head, List<Step> steps) {
  /** The first byte of the encoded form. No RESP reply starts with it. */
  private static final byte MARK = '?';

  private static final String SKIP = "+";

  /**
   * One shard's part of a client's command.
   *
   * @param reply empty until that shard has sent it
   */
  record Step(int command, String shard, byte[] reply) {
    /**
     * Returns a step that skips a participant's first replies, which belong to other transactions
     * of the batch. A release without batches never completes this step, so it returns no wrong
     * reply.
     */
    static Step skipping(String shard, int replies) {
      return new Step(replies, SKIP + shard, RecordedReply.NO_REPLY);
    }
  }

  /** Returns the partial result in a recorded reply; empty if that is an ordinary reply. */
  public static Optional<PartialResult> in(byte[] recorded) {
    if (recorded.length == 0 || recorded[0] != MARK) {
      return Optional.empty();
    }
    var words = RespArrayBuilder.Reader.of(Arrays.copyOfRange(recorded, 1, recorded.length));
    PartialResult result =
        new PartialResult(
            words.text(),
            words.integer(),
            ConfirmPolicy.valueOf(words.text()),
            words.word(),
            new ArrayList<>());
    while (words.hasWord()) {
      result.steps.add(new Step(words.integer(), words.text(), words.word()));
    }
    return Optional.of(result);
  }

  byte[] encode() {
    RespArrayBuilder words = new RespArrayBuilder().add(transactionId).add(protocol);
    words.add(policy.name()).add(head);
    steps.forEach(step -> words.add(step.command).add(step.shard).add(step.reply));
    ReplyBuffer out = new ReplyBuffer();
    out.raw(new byte[] {MARK});
    out.raw(words.toBytes());
    return out.toByteArray();
  }

  /** Adds a participant's replies, and returns the whole result if they were the last. */
  Optional<byte[]> complete(String shard, List<byte[]> replies) {
    int skipped =
        steps.stream()
            .filter(step -> step.shard.equals(SKIP + shard))
            .mapToInt(Step::command)
            .sum();
    Iterator<byte[]> next = replies.listIterator(Math.min(skipped, replies.size()));
    steps.replaceAll(
        step ->
            step.reply.length == 0 && step.shard.equals(shard) && next.hasNext()
                ? new Step(step.command, shard, next.next())
                : step);
    List<Step> own = steps.stream().filter(step -> !step.shard.startsWith(SKIP)).toList();
    if (own.stream().anyMatch(step -> step.reply.length == 0)) {
      return Optional.empty();
    }
    ReplyBuffer out = new ReplyBuffer();
    out.raw(head);
    TransactionSteps.merge(own.stream().map(Step::reply).toList(), i -> own.get(i).command, out);
    return Optional.of(out.toByteArray());
  }
}
