package io.vedette.node.part.tracking;

import io.vedette.node.engine.Copy;
import io.vedette.node.engine.CopyPlace;
import io.vedette.node.engine.Part;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.figures.Figures;
import io.vedette.node.figures.InfoSection;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.config.Directive;
import java.util.List;

/** CLIENT TRACKING: clients that keep what they read are told when it changes. */
public final class TrackingPart implements Part {
  private static final Directive<Long> TRACKING_TABLE_MAX_KEYS =
      Directive.number("tracking-table-max-keys", 1_000_000, 0, Long.MAX_VALUE);

  public static final Subsystem SUBSYSTEM = new Subsystem(List.of(TRACKING_TABLE_MAX_KEYS));

  private final Tracking tracking;

  public TrackingPart(Copy copy, CopyPlace place) {
    this.tracking = new Tracking(copy.keyspace(), copy.server(), copy.ports().shard()::execute);
    copy.commands()
        .later(CommandCategory.CONNECTION, all -> TrackingCommands.register(all, tracking));
    copy.clients().onLeave(tracking::end);
    copy.settings().follow(TRACKING_TABLE_MAX_KEYS, tracking::maxKeys);
    if (place.isMember()) {
      ProxiedTracking.register(copy.commands(), tracking);
    }
  }

  public Tracking tracking() {
    return tracking;
  }

  @Override
  public void tell(InfoSection section, Figures out) {
    if (section == InfoSection.STATS) {
      tracking.tell(out);
    }
  }
}
