package io.vedette.node.subsystem.transaction.legacy;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.admission.EvictionHook;
import io.vedette.node.subsystem.transaction.message.Failure;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Abort;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Blocked;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Commit;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Legacy;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Refused;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Request;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Response;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Running;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Voted;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Wounded;
import io.vedette.node.subsystem.transaction.workspace.PrivateExecutor;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Intercepts the messages to and from masters of release 0.5, and passes them to the translator of
 * their transaction. Confined to the shard's thread.
 */
public final class LegacyPeers {

  /** The first byte of a recorded result that release 0.5 left incomplete. */
  private static final byte PARTIAL_RESULT = '?';

  /** The connections to the other masters, and to this shard's coordinator and participant. */
  public interface Link {
    boolean isLegacy(String shard);

    /** Sends a message as it is. */
    void send(String shard, PeerMessage message);

    /** Handles a message in a later task, as if a shard had sent it. */
    void deliver(String shard, PeerMessage message);

    /** Runs a task when the shard's data may be used. */
    void post(Runnable task);
  }

  private record Branch(String shard, String id) {}

  private final ShardCopyContext copy;
  private final String self;
  private final EvictionHook memory;
  private final Supplier<PrivateExecutor> executor;
  private final Link link;
  private final Map<Branch, LegacyCoordinator> coordinators = new HashMap<>();
  private final Map<Branch, LegacyParticipant> participants = new HashMap<>();

  /** The shards whose latest request was a {@link Prepare}. */
  private final Set<String> legacyCoordinators = new HashSet<>();

  public LegacyPeers(
      ShardCopyContext copy,
      String self,
      EvictionHook memory,
      Supplier<PrivateExecutor> executor,
      Link link) {
    this.copy = copy;
    this.self = self;
    this.memory = memory;
    this.executor = executor;
    this.link = link;
  }

  /** Whether a recorded reply is incomplete, and so must not reach a client. */
  public static boolean isPartialResult(byte[] reply) {
    return reply.length > 0 && reply[0] == PARTIAL_RESULT;
  }

  /** Takes over an outgoing message unless it can be sent as it is. */
  public boolean trySend(String shard, PeerMessage message) {
    if (participants.isEmpty() && legacyCoordinators.isEmpty() && !link.isLegacy(shard)) {
      return false;
    }
    Branch branch = new Branch(shard, message.id());
    LegacyParticipant participant = participants.get(branch);
    switch (message) {
      case Request _ when participant != null -> participant.add(message);
      case Request request when link.isLegacy(shard) -> begin(branch, request);
      case Commit commit when participant != null && !commit.isWrite() -> participant.add(commit);
      case Commit _, Abort _ -> {
        close(shard, message.id());
        return false;
      }
      case Running _ -> {
        return participant != null || link.isLegacy(shard);
      }
      case Response _, Voted _, Blocked _, Wounded _ when legacyCoordinators.contains(shard) ->
          Optional.ofNullable(coordinators.get(branch))
              .ifPresent(coordinator -> coordinator.onReply(message));
      default -> {
        return false;
      }
    }
    return true;
  }

  private void begin(Branch branch, Request request) {
    if (request.sequence() > 0) {
      link.deliver(
          branch.shard, new Refused(branch.id, Failure.retry(branch.shard + " has a new master")));
      return;
    }
    participants.put(branch, new LegacyParticipant(this, branch.shard, branch.id));
    participants.get(branch).add(request);
  }

  /** Takes over an incoming message unless it can be handled as it is. */
  public boolean tryReceive(String shard, PeerMessage message) {
    if (message instanceof Legacy legacy) {
      RespArrayBuilder words = new RespArrayBuilder();
      legacy.words().forEach(words::add);
      onLegacy(
          new Branch(shard, legacy.id()),
          legacy.type(),
          RespArrayBuilder.Reader.of(words.toBytes()));
      return true;
    }
    if (legacyCoordinators.isEmpty()) {
      return false;
    }
    if (message instanceof Request) {
      legacyCoordinators.remove(shard);
    } else if (message instanceof Commit || message instanceof Abort) {
      LegacyCoordinator coordinator = coordinators.remove(new Branch(shard, message.id()));
      if (coordinator != null && message instanceof Commit commit) {
        link.deliver(shard, coordinator.translate(commit));
        return true;
      }
    }
    return false;
  }

  private void onLegacy(Branch branch, String type, RespArrayBuilder.Reader words) {
    if (type.equals("prepare")) {
      Prepare prepare = Prepare.read(words);
      legacyCoordinators.add(branch.shard);
      LegacyCoordinator coordinator =
          coordinators.computeIfAbsent(
              branch, _ -> new LegacyCoordinator(this, branch.shard, branch.id));
      link.deliver(branch.shard, coordinator.translate(prepare));
    } else {
      Prepared answer = Prepared.read(words, type.equals("listed"));
      link.post(
          () ->
              Optional.ofNullable(participants.get(branch))
                  .ifPresent(participant -> participant.onPrepared(answer)));
    }
  }

  /**
   * Forgets the transactions that a shard coordinates, because the participant has dropped them.
   */
  public void onUnreachable(String shard) {
    coordinators.keySet().removeIf(branch -> branch.shard.equals(shard));
  }

  /** Forgets all transactions, because this copy is no longer master. */
  public void reset() {
    coordinators.clear();
    participants.values().forEach(LegacyParticipant::close);
    participants.clear();
  }

  void close(String shard, String id) {
    LegacyParticipant participant = participants.remove(new Branch(shard, id));
    if (participant != null) {
      participant.close();
    }
  }

  ShardCopyContext copy() {
    return copy;
  }

  String self() {
    return self;
  }

  EvictionHook memory() {
    return memory;
  }

  Supplier<PrivateExecutor> executor() {
    return executor;
  }

  Link link() {
    return link;
  }
}
