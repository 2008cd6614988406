package io.vedette.node.subsystem.pubsub;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardRuntime;
import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.util.List;
import java.util.Optional;

/** Sets up publish/subscribe for a shard copy, including the delivery of keyspace notifications. */
public final class PubSubSubsystem implements Subsystem {
  /** The Prometheus metric definitions. */
  static final String METRICS =
      """
      pubsub_channels redis_pubsub_channels 1 Channels with subscribers
      pubsub_patterns redis_pubsub_patterns 1 Patterns with subscribers
      pubsubshard_channels redis_pubsubshard_channels 1 Shard channels with subscribers
      """;

  public static final SubsystemDescriptor DESCRIPTOR = new SubsystemDescriptor(List.of(), METRICS);

  /**
   * Triggers the replay of recent Pub/Sub messages to a proxy. It is a separate step, because
   * messages sent as part of a reply would not wait for write confirmation.
   */
  private record Replay(Session session) implements SubsystemMessage {}

  private final PubSub pubSub;
  private final ShardClock clock;
  private final ShardRuntime runtime;

  public PubSubSubsystem(ShardCopyContext copy) {
    this.pubSub = new PubSub(copy.server());
    this.clock = copy.clock();
    this.runtime = copy.ports();
    copy.commands()
        .registerLazily(CommandCategory.PUBSUB, all -> PubSubCommands.register(all, pubSub));
    copy.clients().onLeave(pubSub::unsubscribeAll);
    copy.commands().register("vedette|replay", this::replay);
    copy.messages().register(Replay.class, this::on);
    copy.events().publisher(pubSub);
  }

  public PubSub pubSub() {
    return pubSub;
  }

  private void replay(Execution x) {
    x.requireProxy();
    if (x.is(2, "BEGIN")) {
      pubSub.recent().addReader(x.session());
      x.reply().ok();
    } else {
      boolean isKept = pubSub.recent().hasReader(x.session());
      x.reply().integer(isKept ? 1 : 0);
      if (isKept) {
        runtime.schedule(0, new Replay(x.session()));
      }
    }
  }

  private void on(Replay replay) {
    if (!pubSub.replayTo(replay.session())) {
      // The messages were discarded after the reply had told the proxy that they would follow.
      replay.session().socket().close();
    }
  }

  @Override
  public void onMasterChanged(Optional<Endpoint> master) {
    if (master.isEmpty()) {
      pubSub.recent().start(clock.monotonicMs());
    } else {
      pubSub.recent().stop();
    }
  }

  @Override
  public void tick() {
    pubSub.recent().tick(clock.monotonicMs());
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.STATS) {
      pubSub.reportStats(out);
    }
  }
}
