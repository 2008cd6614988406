package io.vedette.node.subsystem.transaction;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.transaction.DatabaseKey;
import io.vedette.store.transaction.KeyValue;
import io.vedette.store.transaction.LockScope;
import io.vedette.store.transaction.Operation;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;

/**
 * What coordinators and participants send each other. Any message may be lost. {@link Commit},
 * {@link Abort} and {@link Inquire} are repeated and idempotent.
 *
 * <pre>
 * coordinator                      participant
 *   Prepare       ------------&gt;    locks its keys, makes the lock durable
 *                 &lt;------------    Prepared, or Refused
 *   executes, makes the commit record durable
 *   Commit        ------------&gt;    performs its operations, unlocks
 *                 &lt;------------    Committed, then Acknowledged once that is durable
 *   drops the commit record
 * </pre>
 */
sealed interface PeerMessage {
  /** Returns the id of the transaction. */
  String id();

  /** How a participant takes its lock. */
  enum Locking {
    /** Wait for the lock. Locks are requested in shard order, which prevents deadlock. */
    WAIT,
    /** Fail if the lock is taken. It is requested out of shard order, so waiting could deadlock. */
    TRY,
    /** Like {@link #TRY}, adding keys to a lock that the transaction holds. */
    EXTEND
  }

  /**
   * Asks a participant to lock keys.
   *
   * @param ship the keys whose values the coordinator needs; true where the type is enough
   * @param redirectAboveBytes the size of those values above which the participant should
   *     coordinate instead; if negative, see {@link #commitBytes}
   * @param watchToken names the connection whose watched keys must be unchanged; empty for none
   * @param handovers the number of slot handovers in the coordinator's topology
   * @param queries what the participant should list; an earlier release ignores them
   */
  record Prepare(
      String id,
      LockScope scope,
      Locking locking,
      ConfirmPolicy policy,
      Map<DatabaseKey, Boolean> ship,
      long redirectAboveBytes,
      String watchToken,
      int handovers,
      List<KeyQuery> queries)
      implements PeerMessage {
    /**
     * Returns the size of the commit for which the participant must reserve memory. It shares a
     * field that earlier releases ignore if no values are requested.
     */
    long commitBytes() {
      return Math.max(0, -redirectAboveBytes);
    }
  }

  /**
   * The participant holds the lock. If the transaction writes, the lock survives a failover.
   *
   * @param listing null if there were no queries, or if the participant runs an earlier release
   */
  record Prepared(String id, boolean lacksMemory, List<KeyValue> values, KeyListing listing)
      implements PeerMessage {}

  /**
   * The participant did not take the lock, or has lost a read lock; see {@link TransactionErrors}.
   */
  record Refused(String id, String error) implements PeerMessage {}

  /**
   * The decision to commit. For a transaction that only reads, it also checks that the lock was
   * held throughout.
   *
   * @param protocol the RESP version of the replies
   * @param operations encoded {@link Operation}s
   * @param finished the coordinator needs the {@link ParticipantReplies} up to this number no more;
   *     {@link #NO_RECORD} if the replies of this commit need not be recorded
   */
  record Commit(
      String id,
      boolean isWrite,
      int protocol,
      ConfirmPolicy policy,
      byte[] operations,
      long finished)
      implements PeerMessage {
    static final long NO_RECORD = -1;

    Commit(String id, boolean isWrite, int protocol, ConfirmPolicy policy, byte[] operations) {
      this(id, isWrite, protocol, policy, operations, NO_RECORD);
    }

    boolean wantsRecord() {
      return finished != NO_RECORD;
    }
  }

  /** The participant has performed its operations. There is a reply for each client command. */
  record Committed(String id, List<byte[]> replies) implements PeerMessage {}

  /** The participant's commit is durable, so it will never ask about the transaction again. */
  record Acknowledged(String id) implements PeerMessage {}

  /** Releases a lock without changing anything. */
  record Abort(String id) implements PeerMessage {}

  /** Asks the coordinator for the decision on an in-doubt transaction. */
  record Inquire(String id) implements PeerMessage {}

  /** Whether a coordinator waits for this message. */
  default boolean isReply() {
    return this instanceof Prepared || this instanceof Refused || this instanceof Committed;
  }

  default byte[] encode() {
    RespArrayBuilder words = new RespArrayBuilder().add(id());
    switch (this) {
      case Prepare m -> {
        words.add("prepare").addList(m.scope.keys()).add(m.scope.isExclusive());
        words.add(m.locking.name()).add(m.policy.name()).add(m.ship.size());
        m.ship.forEach((key, isType) -> words.add(key.database()).add(key.name()).add(isType));
        words.add(m.redirectAboveBytes).add(m.watchToken).add(m.handovers);
        for (KeyQuery query : m.queries) {
          words
              .add(query.database())
              .addList(query.isCount() ? List.of() : List.of(query.pattern()));
        }
      }
      case Prepared m -> {
        words.add(m.listing == null ? "prepared" : "listed").add(m.lacksMemory);
        if (m.listing != null) {
          m.listing.addTo(words);
        }
        m.values.forEach(value -> value.addTo(words.add(value.key().database())));
      }
      case Refused m -> words.add("refused").add(m.error);
      case Commit m -> {
        words.add("commit").add(m.isWrite).add(m.protocol).add(m.policy.name()).add(m.operations);
        if (m.wantsRecord()) {
          words.add(m.finished);
        }
      }
      case Committed m -> {
        words.add("committed");
        m.replies.forEach(words::add);
      }
      case Acknowledged _ -> words.add("acknowledged");
      case Abort _ -> words.add("abort");
      case Inquire _ -> words.add("inquire");
    }
    return words.toBytes();
  }

  /** Reads one message; throws {@link IllegalArgumentException} if it is malformed. */
  static PeerMessage decode(RespArrayBuilder.Reader words) {
    String id = words.text();
    String type = words.text();
    return switch (type) {
      case "prepare" -> decodePrepare(id, words);
      case "prepared", "listed" -> {
        boolean lacksMemory = words.flag();
        KeyListing listing = type.equals("listed") ? KeyListing.decode(words) : null;
        List<KeyValue> values = new ArrayList<>();
        while (words.hasWord()) {
          values.add(KeyValue.read(words.integer(), words));
        }
        yield new Prepared(id, lacksMemory, values, listing);
      }
      case "refused" -> new Refused(id, words.text());
      case "commit" ->
          new Commit(
              id,
              words.flag(),
              words.integer(),
              ConfirmPolicy.valueOf(words.text()),
              words.word(),
              words.hasWord() ? words.number() : Commit.NO_RECORD);
      case "committed" -> {
        List<byte[]> replies = new ArrayList<>();
        while (words.hasWord()) {
          replies.add(words.word());
        }
        yield new Committed(id, replies);
      }
      case "acknowledged" -> new Acknowledged(id);
      case "abort" -> new Abort(id);
      case "inquire" -> new Inquire(id);
      default -> throw new IllegalArgumentException("unknown message type");
    };
  }

  private static Prepare decodePrepare(String id, RespArrayBuilder.Reader words) {
    LockScope scope = new LockScope(new LinkedHashSet<>(words.list()), words.flag());
    Locking locking = Locking.valueOf(words.text());
    ConfirmPolicy policy = ConfirmPolicy.valueOf(words.text());
    Map<DatabaseKey, Boolean> ship = new LinkedHashMap<>();
    for (int count = words.integer(); count > 0; count--) {
      ship.put(new DatabaseKey(words.integer(), words.text()), words.flag());
    }
    long redirectAboveBytes = words.number();
    String watchToken = words.text();
    int handovers = words.integer();
    List<KeyQuery> queries = new ArrayList<>();
    while (words.hasWord()) {
      queries.add(new KeyQuery(words.integer(), words.list().stream().findFirst().orElse(null)));
    }
    return new Prepare(
        id, scope, locking, policy, ship, redirectAboveBytes, watchToken, handovers, queries);
  }
}
