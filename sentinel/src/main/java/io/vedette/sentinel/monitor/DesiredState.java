package io.vedette.sentinel.monitor;

import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.schedule.BackupSettings;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.sentinel.config.AgreedSetting;
import io.vedette.sentinel.config.SentinelConfig;
import io.vedette.sentinel.consensus.VoteLedger;
import java.util.Map;
import java.util.OptionalInt;

/**
 * The state that the database settings require. A replica count that was set at run time overrides
 * the one that the sentinels have agreed on.
 */
public final class DesiredState {
  private final SentinelConfig config;
  private final VoteLedger ledger;
  private OptionalInt replicas = OptionalInt.empty();
  private boolean isArchiving;
  private boolean hasStandby;
  private LeavingNodes leaving = LeavingNodes.NONE;

  DesiredState(SentinelConfig config, VoteLedger ledger) {
    this.config = config;
    this.ledger = ledger;
  }

  /** Applies the backup settings and those that were changed at run time, by directive. */
  public void applySettings(Map<String, String> settings) {
    replicas = number(settings.getOrDefault(DatabaseSize.REPLICAS, ""));
    leaving = LeavingNodes.parse(settings.getOrDefault(LeavingNodes.SETTING, ""));
    String destination = settings.getOrDefault(BackupSettings.DESTINATION.name(), "");
    isArchiving =
        !destination.isEmpty() && "yes".equals(settings.get(BackupSettings.ARCHIVE.name()));
    hasStandby =
        !(ArchivedConfiguration.NO_STANDBY_AT + destination)
            .equals(settings.get(ArchivedConfiguration.STANDBY_STATE));
  }

  /** Returns this sentinel's values of the settings that the topology records, by name. */
  public Map<String, Integer> ownSettings() {
    Map<String, Integer> own = AgreedSetting.allOf(config);
    if (isArchiving) {
      own.put(
          SentinelGroup.ARCHIVING,
          hasStandby ? SentinelGroup.WITH_STANDBY : SentinelGroup.WITHOUT_STANDBY);
    }
    return own;
  }

  private static OptionalInt number(String text) {
    try {
      int number = Integer.parseInt(text);
      return number < 0 || number > DatabaseSize.MAX_REPLICAS
          ? OptionalInt.empty()
          : OptionalInt.of(number);
    } catch (NumberFormatException e) {
      return OptionalInt.empty();
    }
  }

  /** Returns the number of replicas that each shard should have. */
  public int replicas() {
    return get(AgreedSetting.REPLICAS);
  }

  public int get(AgreedSetting setting) {
    return isOverridden(setting)
        ? replicas.getAsInt()
        : setting.in(ledger.committed().sentinels(), config);
  }

  /** Returns whether a value from CONFIG SET applies in place of the files' values. */
  public boolean isOverridden(AgreedSetting setting) {
    return setting == AgreedSetting.REPLICAS && replicas.isPresent();
  }

  /** Returns the nodes that are being drained of their shard copies. */
  public LeavingNodes leaving() {
    return leaving;
  }
}
