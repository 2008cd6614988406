package io.vedette.node.subsystem.transaction.message;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.transaction.LockScope;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * What coordinators and participants send each other. Any message may be lost. {@link Commit},
 * {@link Abort} and {@link Inquire} are repeated and idempotent.
 *
 * <pre>
 * coordinator                      participant
 *   Request       ------------&gt;    locks keys, and runs commands on private versions
 *                 &lt;------------    Response with replies and effects, or Refused
 *                 &lt;------------    Voted, once the lock is durable
 *   makes the commit record durable, and answers the client
 *   Commit        ------------&gt;    applies the effects, unlocks
 *                 &lt;------------    Committed, then Acknowledged once that is durable
 *   drops the commit record
 * </pre>
 */
public sealed interface PeerMessage {

  /** Returns the ID of the transaction, or of the copy that forwards Pub/Sub messages. */
  String id();

  /**
   * The keys that a {@link Request} adds to the transaction's lock.
   *
   * @param timestamp the transaction's priority; see {@link io.vedette.store.transaction.LockQueue}
   * @param watchToken names the connection whose watched keys must be unchanged; empty for none
   * @param handovers the number of slot handovers in the coordinator's topology
   */
  record LockRequest(LockScope scope, long timestamp, String watchToken, int handovers) {}

  /**
   * Asks a participant to lock keys and to perform actions.
   *
   * @param sequence counts the transaction's requests to this participant, from 0
   * @param timeMs the transaction's Unix time, which decides expiry; 0 until the declared keys are
   *     locked
   * @param lock null if the participant has locked all keys already
   * @param prepares whether to make the lock durable, and then to vote
   * @param commitBytes the size of the commit for which the participant must reserve memory
   */
  record Request(
      String id,
      int sequence,
      long timeMs,
      LockRequest lock,
      boolean prepares,
      ConfirmPolicy policy,
      long commitBytes,
      List<Action> actions)
      implements PeerMessage {}

  /**
   * The participant holds the lock, and has performed the actions.
   *
   * @param clock the participant's Lamport clock
   * @param writeRefusal why the participant does not prepare; empty if it does, or was not asked
   */
  record Response(
      String id,
      int sequence,
      long clock,
      boolean lacksMemory,
      Optional<Refusal> writeRefusal,
      List<ActionResult> results)
      implements PeerMessage {}

  /** The lock survives a failover, with all keys that it had at this request. */
  record Voted(String id, int sequence) implements PeerMessage {}

  /** The oldest unanswered request waits for a lock. */
  record Blocked(String id) implements PeerMessage {}

  /** An older transaction waits for this one's lock. */
  record Wounded(String id) implements PeerMessage {}

  /** The participant did not perform a request, or has lost a lock that was not durable. */
  record Refused(String id, Failure failure) implements PeerMessage {}

  /**
   * The decision to commit. For a transaction that changes nothing, it checks that the lock was
   * held throughout.
   *
   * @param operations encoded {@link Operation}s
   */
  record Commit(String id, boolean isWrite, ConfirmPolicy policy, byte[] operations)
      implements PeerMessage {
    /** Fills an unused field, which keeps the positions of the later ones. */
    private static final int UNUSED_PROTOCOL = 2;
  }

  /** The participant has performed its operations. */
  record Committed(String id) implements PeerMessage {}

  /** The participant's commit is durable, so it will never ask about the transaction again. */
  record Acknowledged(String id) implements PeerMessage {}

  /** Releases a lock without changing anything. */
  record Abort(String id) implements PeerMessage {}

  /** Asks the coordinator for the decision on an in-doubt transaction. */
  record Inquire(String id) implements PeerMessage {}

  /** Answers {@link Inquire} for a transaction that is not decided yet. */
  record Running(String id) implements PeerMessage {}

  /** The participant has taken a lock while its outbox holds Pub/Sub messages. */
  record MessagesQueued(String id) implements PeerMessage {}

  /**
   * A step of the coordinator's {@code MessageBarrier}.
   *
   * @param flushes whether the lock lets forwarded messages pass, and the answer waits for the
   *     outbox
   */
  record Barrier(String id, boolean flushes) implements PeerMessage {}

  record BarrierPassed(String id) implements PeerMessage {}

  /**
   * Asks the channels' shard to publish messages, and for a lease. It cancels the sender's earlier
   * requests.
   *
   * @param commands PUBLISH commands, the last of which has {@code lastNumber}
   */
  record Forward(String id, long sequence, long lastNumber, byte[] commands)
      implements PeerMessage {
    public boolean isEmpty() {
      return commands.length == 0;
    }
  }

  /** Reports the sender's last message that this process has published. */
  record ForwardResult(String id, long sequence, long publishedNumber, boolean grantsLease)
      implements PeerMessage {}

  record LeaseRevoked(String id) implements PeerMessage {}

  record LeaseReleased(String id) implements PeerMessage {}

  /** Whether a coordinator waits for this message. */
  default boolean isReply() {
    return this instanceof Response
        || this instanceof Voted
        || this instanceof BarrierPassed
        || this instanceof ForwardResult
        || this instanceof Refused
        || this instanceof Committed;
  }

  default byte[] encode() {
    RespArrayBuilder out = new RespArrayBuilder().add(id());
    switch (this) {
      case Request m -> {
        out.add("request").add(m.sequence).add(m.timeMs).add(m.lock != null);
        if (m.lock != null) {
          out.addList(m.lock.scope.keys()).add(m.lock.scope.isExclusive());
          out.add(m.lock.timestamp).add(m.lock.watchToken).add(m.lock.handovers);
        }
        out.add(m.prepares).add(m.policy.name()).add(m.commitBytes);
        m.actions.forEach(action -> action.addTo(out));
      }
      case Response m -> {
        out.add("response").add(m.sequence).add(m.clock).add(m.lacksMemory);
        out.add(m.writeRefusal.map(Refusal::reply).orElse(""));
        m.results.forEach(result -> result.addTo(out));
      }
      case Voted m -> out.add("voted").add(m.sequence);
      case Blocked _ -> out.add("blocked");
      case Wounded _ -> out.add("wounded");
      case Refused m -> out.add("refused").add(m.failure.encode());
      case Commit m ->
          out.add("commit")
              .add(m.isWrite)
              .add(Commit.UNUSED_PROTOCOL)
              .add(m.policy.name())
              .add(m.operations);
      case Committed _ -> out.add("committed");
      case Acknowledged _ -> out.add("acknowledged");
      case Abort _ -> out.add("abort");
      case Inquire _ -> out.add("inquire");
      case Running _ -> out.add("running");
      case MessagesQueued _ -> out.add("queued");
      case Barrier m -> out.add("barrier").add(m.flushes);
      case BarrierPassed _ -> out.add("passed");
      case Forward m -> out.add("forward").add(m.sequence).add(m.lastNumber).add(m.commands);
      case ForwardResult m ->
          out.add("forwarded").add(m.sequence).add(m.publishedNumber).add(m.grantsLease);
      case LeaseRevoked _ -> out.add("revoked");
      case LeaseReleased _ -> out.add("released");
    }
    return out.toBytes();
  }

  /** Reads one message; throws {@link IllegalArgumentException} if it is malformed. */
  static PeerMessage decode(RespArrayBuilder.Reader in) {
    String id = in.text();
    String type = in.text();
    return switch (type) {
      case "request" ->
          new Request(
              id,
              in.integer(),
              in.number(),
              in.flag() ? readLock(in) : null,
              in.flag(),
              ConfirmPolicy.valueOf(in.text()),
              in.number(),
              rest(in, () -> Action.read(in)));
      case "response" ->
          new Response(
              id,
              in.integer(),
              in.number(),
              in.flag(),
              Optional.of(in.text()).filter(text -> !text.isEmpty()).map(Refusal::parse),
              rest(in, () -> ActionResult.read(in)));
      case "voted" -> new Voted(id, in.integer());
      case "blocked" -> new Blocked(id);
      case "wounded" -> new Wounded(id);
      case "refused" -> new Refused(id, Failure.decode(in.text()));
      case "commit" -> {
        boolean isWrite = in.flag();
        in.integer();
        yield new Commit(id, isWrite, ConfirmPolicy.valueOf(in.text()), in.word());
      }
      case "committed" -> new Committed(id);
      case "acknowledged" -> new Acknowledged(id);
      case "abort" -> new Abort(id);
      case "inquire" -> new Inquire(id);
      case "running" -> new Running(id);
      case "queued" -> new MessagesQueued(id);
      case "barrier" -> new Barrier(id, in.flag());
      case "passed" -> new BarrierPassed(id);
      case "forward" -> new Forward(id, in.number(), in.number(), in.word());
      case "forwarded" -> new ForwardResult(id, in.number(), in.number(), in.flag());
      case "revoked" -> new LeaseRevoked(id);
      case "released" -> new LeaseReleased(id);
      default -> throw new IllegalArgumentException("unknown message type");
    };
  }

  private static LockRequest readLock(RespArrayBuilder.Reader in) {
    LockScope scope = new LockScope(new LinkedHashSet<>(in.list()), in.flag());
    return new LockRequest(scope, in.number(), in.text(), in.integer());
  }

  private static <T> List<T> rest(RespArrayBuilder.Reader in, Supplier<T> next) {
    List<T> all = new ArrayList<>();
    while (in.hasNextElement()) {
      all.add(next.get());
    }
    return all;
  }
}
