package io.vedette.node.subsystem.keyspace;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.KeyCount;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.runtime.config.Directive;
import io.vedette.store.keys.KeyCommands;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.type.Types;
import java.util.stream.Stream;

/**
 * Registers the commands of all data types, applies the encoding limits, and reports the Keyspace
 * section of INFO.
 */
public final class KeyspaceSubsystem implements Subsystem {
  private static final Directive<Long> KEEP_EXPIRED_UNTIL =
      Directive.number("keep-expired-until", 0, 0, Long.MAX_VALUE / 1000);

  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(
          Stream.concat(ValueDirectives.all().stream(), Stream.of(KEEP_EXPIRED_UNTIL)).toList());

  private final Keyspace keyspace;

  public KeyspaceSubsystem(ShardCopyContext copy) {
    this.keyspace = copy.keyspace();
    Types.register(copy.commands());
    copy.commands().registerLazily(CommandCategory.KEYSPACE, KeyCommands::register);
    copy.settings()
        .subscribe(KEEP_EXPIRED_UNTIL, seconds -> keyspace.suspendExpiryUntil(seconds * 1000));
    copy.settings()
        .subscribe(
            ValueDirectives.LIMITS,
            () -> ValueDirectives.take(copy.settings().config(), keyspace.limits()));
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.KEYSPACE) {
      for (Database database : keyspace.nonEmpty()) {
        long keys = database.visibleSize();
        if (keys > 0) {
          // The count of expiring keys includes hidden keys of other shards.
          long expiring = Math.min(keys, database.expiring());
          out.database(new KeyCount(database.index(), keys, expiring, database.averageTtlMs()));
        }
      }
    }
  }
}
