package io.vedette.node.subsystem.tracking;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.runtime.config.Directive;
import java.util.List;

/** Sets up client-side caching (CLIENT TRACKING) for a shard copy. */
public final class TrackingSubsystem implements Subsystem {
  private static final Directive<Long> TRACKING_TABLE_MAX_KEYS =
      Directive.number("tracking-table-max-keys", 1_000_000, 0, Long.MAX_VALUE);

  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(List.of(TRACKING_TABLE_MAX_KEYS));

  private final CacheInvalidation tracking;

  public TrackingSubsystem(ShardCopyContext copy, CopyDescriptor place) {
    this.tracking =
        new CacheInvalidation(
            copy.keyspace(), copy.server(), copy.ports().inbox(), copy.clientState());
    copy.messages().register(CacheInvalidation.Message.class, tracking::on);
    copy.commands()
        .registerLazily(
            CommandCategory.CONNECTION, all -> TrackingCommands.register(all, tracking));
    copy.clients().onLeave(tracking::stopTracking);
    copy.clients().onProxyExpired(tracking::onProxyExpired);
    copy.settings().subscribe(TRACKING_TABLE_MAX_KEYS, tracking::maxKeys);
    if (place.isMember()) {
      ProxiedTracking.register(copy.commands(), tracking);
    }
  }

  public CacheInvalidation tracking() {
    return tracking;
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.STATS) {
      tracking.report(out);
    }
  }
}
