package io.vedette.node.subsystem.pubsub;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import java.util.List;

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

  private final PubSub pubSub;
  private final ProxySubscribers proxies;

  public PubSubSubsystem(ShardCopyContext copy) {
    this.pubSub = new PubSub(copy.server(), new MessageOutbox(copy::state, copy.clock()));
    this.proxies = new ProxySubscribers(copy, pubSub);
    copy.commands()
        .registerLazily(CommandCategory.PUBSUB, all -> PubSubCommands.register(all, pubSub));
    copy.clients().onLeave(pubSub::unsubscribeAll);
    copy.clientState().register(pubSub.index()::memoryBytes);
    copy.events().publisher(pubSub);
  }

  public PubSub pubSub() {
    return pubSub;
  }

  public ProxySubscribers proxies() {
    return proxies;
  }

  @Override
  public void tick() {
    proxies.tick();
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.STATS) {
      pubSub.reportStats(out);
    }
  }
}
