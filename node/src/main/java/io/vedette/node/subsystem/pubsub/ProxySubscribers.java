package io.vedette.node.subsystem.pubsub;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the subscription connections of proxies continue across a handover or slot migration. It
 * sends {@linkplain ProxyCommands#EPOCH_PUSH epoch markers} between the messages, and {@linkplain
 * ProxyCommands#REPLAY replays} the first messages of a new master. Confined to the shard's thread.
 */
public final class ProxySubscribers {
  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final long NOT_MASTER = -1;

  /**
   * The sender epoch that a proxy reports to a new shard, which has no previous master. The marker
   * of a removed shard has it too.
   */
  private static final long NO_PREDECESSOR = 0;

  /**
   * Triggers the replay to a proxy. It is a separate step, because messages sent as part of a reply
   * would not wait for write confirmation.
   */
  private record Replay(Session session) implements SubsystemMessage {}

  private final ShardCopyContext copy;
  private final PubSub pubSub;
  private final RecentMessages recent;

  /**
   * The connections that understand epoch markers, each with the ID of the proxy's event loop that
   * owns it.
   */
  private final Map<Session, String> connections = new LinkedHashMap<>();

  /**
   * The IDs of the proxy event loops that were subscribed on the previous master and have not
   * received a replay yet.
   */
  private final Set<String> expected = new HashSet<>();

  private Topology topology = Topology.none();

  /** The epoch since which this copy has been the master without interruption. */
  private long promotionEpoch = NOT_MASTER;

  private long predecessorEpoch;
  private long appointedEpoch;

  /**
   * The first known epoch of the shard. It distinguishes the shard from a removed shard of the same
   * name.
   */
  private long creationEpoch;

  /** Whether this copy was promoted before its shard received its first slots. */
  private boolean isFirstMaster;

  private boolean awaitsFirstSlots;
  private long replayDeadlineMs;
  private long delayedFenceEpoch;

  ProxySubscribers(ShardCopyContext copy, PubSub pubSub) {
    this.copy = copy;
    this.pubSub = pubSub;
    this.recent = pubSub.recent();
    copy.commands().register("vedette|replay", this::onReplayCommand);
    copy.messages().register(Replay.class, this::replay);
    copy.clients().onLeave(this::remove);
  }

  private void remove(Session session) {
    if (connections.remove(session) != null) {
      recent.removeReader(session);
    }
  }

  /** Returns the IDs of the proxy event loops that have subscriptions. */
  public List<String> loopIds() {
    return connections.keySet().stream()
        .filter(session -> !session.subscriptions().isEmpty() && !recent.hasReader(session))
        .map(connections::get)
        .toList();
  }

  /** Whether a proxy has yet to fetch messages, which another planned switch would lose. */
  boolean isReplayPending() {
    return recent.isRecording()
        && copy.clock().monotonicMs() < replayDeadlineMs
        && (!expected.isEmpty() || recent.hasReaders());
  }

  /** Returns whether a planned fence must wait for a replay, and logs that once per attempt. */
  public boolean tryDelayFence(String shardName, long epoch) {
    boolean isPending = isReplayPending();
    if (isPending && epoch != delayedFenceEpoch) {
      delayedFenceEpoch = epoch;
      LOG.info(
          "Refusing handovers and slot moves of {} for up to {} ms: a proxy has not fetched"
              + " the Pub/Sub messages of this new master yet",
          shardName,
          replayDeadlineMs - copy.clock().monotonicMs());
    }
    return isPending;
  }

  /** Whether a replay is pending, and this copy has been the master since the epoch. */
  public boolean isReplayPendingSince(long epoch) {
    return isReplayPending() && epoch >= promotionEpoch;
  }

  /** Whether this master has unsent messages that have waited less than {@code maxMs}. */
  public boolean hasUnsentMessagesYoungerThan(long maxMs) {
    return copy.held().holdsMessagesYoungerThan(maxMs)
        || pubSub.outbox().isOldestYoungerThan(maxMs);
  }

  /** Tells the proxies that this master publishes nothing more before the epoch. */
  public void onFenced(long epoch) {
    send(marker(epoch, appointedEpoch, ""));
  }

  /**
   * Handles a topology before the copy publishes a message or closes a connection under it.
   *
   * @param masterEpoch the epoch of this copy's appointment; empty unless it is the master
   * @param dataEpoch the epoch of the copy's data before this topology
   */
  public void onTopology(
      Topology next, String shardName, OptionalLong masterEpoch, long dataEpoch) {
    if (!next.version().isNewerThan(topology.version())) {
      return;
    }
    Topology previous = topology;
    topology = next;
    Optional<Shard> shard = next.shard(shardName);
    if (shard.isPresent() && previous.shard(shardName).isEmpty()) {
      creationEpoch = shard.get().epoch();
    }
    if (masterEpoch.isPresent() && shard.isPresent()) {
      appointedEpoch = masterEpoch.getAsLong();
      onAppointed(shard.get(), previous, dataEpoch);
      return;
    }
    if (shard.isEmpty() && promotionEpoch != NOT_MASTER) {
      // Without this marker, a proxy would mistake the closing of the connection for a failure.
      send(marker(appointedEpoch + 1, NO_PREDECESSOR, ""));
    }
    promotionEpoch = NOT_MASTER;
    recent.stop();
  }

  private void onAppointed(Shard shard, Topology previous, long dataEpoch) {
    Optional<Shard> before = previous.shard(shard.name());
    long previousEpoch = before.orElse(shard).epoch();
    if (promotionEpoch == NOT_MASTER) {
      promotionEpoch = shard.epoch();
      predecessorEpoch = dataEpoch;
      isFirstMaster =
          shard.slots().isEmpty()
              && topology.moves().stream().anyMatch(move -> move.to().equals(shard.name()));
      awaitsFirstSlots = isFirstMaster;
      recent.start();
      expectProxies(previousEpoch);
    } else if (awaitsFirstSlots && !shard.slots().isEmpty()) {
      // A proxy may learn of a new shard only after the shard has received its first slots.
      awaitsFirstSlots = false;
      expectProxies(previousEpoch);
    }
    SlotSet gained = shard.slots().without(before.map(Shard::slots).orElse(SlotSet.NONE));
    if (gained.isEmpty()) {
      return;
    }
    for (Shard source : previous.shards()) {
      if (!gained.without(source.slots()).equals(gained)) {
        byte[] frame = marker(shard.slotsEpoch(), appointedEpoch, source.name());
        recent.addMarker(frame);
        send(frame);
      }
    }
  }

  private void expectProxies(long previousEpoch) {
    replayDeadlineMs = copy.clock().monotonicMs() + ProxyCommands.REPLAY_TIMEOUT_MS;
    expected.clear();
    expected.addAll(copy.keyspace().subscribedProxies().after(previousEpoch));
    loopIds().forEach(expected::remove);
  }

  void tick() {
    if (recent.isRecording()
        && !awaitsFirstSlots
        && copy.clock().monotonicMs() >= replayDeadlineMs) {
      recent.stop();
    }
  }

  private void onReplayCommand(Execution x) {
    x.requireProxy();
    Session session = x.session();
    long epoch = x.integer(3);
    if (x.is(2, "BEGIN")) {
      connections.put(session, Long.toString(x.integer(4)));
      if (epoch < promotionEpoch) {
        recent.addReader(session);
      } else {
        expected.remove(connections.get(session));
      }
      x.reply().ok();
    } else if (recent.hasReader(session)) {
      // Check the marker's sender epoch too: a master that does not know it was replaced can be
      // fenced for a later promotion.
      boolean followsMarker = epoch >= promotionEpoch && x.integer(4) >= predecessorEpoch;
      boolean isNewShard =
          isFirstMaster && x.integer(4) == NO_PREDECESSOR && epoch >= creationEpoch;
      x.reply().integer(followsMarker || isNewShard ? 1 : 0);
      copy.ports().schedule(0, new Replay(session));
    } else {
      x.reply().integer(0);
    }
  }

  private void replay(Replay replay) {
    Session session = replay.session();
    if (pubSub.replayTo(session)) {
      expected.remove(connections.get(session));
      byte[] frame = marker(appointedEpoch, appointedEpoch, "");
      session.socket().send(frame, 0, frame.length);
    } else {
      // The messages were discarded after the reply had told the proxy that they would follow.
      session.socket().close();
    }
  }

  private void send(byte[] frame) {
    for (Session session : List.copyOf(connections.keySet())) {
      if (!recent.hasReader(session)) {
        session.socket().send(frame, 0, frame.length);
      }
    }
  }

  private static byte[] marker(long epoch, long senderEpoch, String source) {
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(4);
    frame.bulk(ProxyCommands.EPOCH_PUSH);
    frame.integer(epoch);
    frame.integer(senderEpoch);
    frame.bulk(source);
    return frame.toByteArray();
  }
}
