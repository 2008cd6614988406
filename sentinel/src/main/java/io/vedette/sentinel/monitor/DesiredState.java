package io.vedette.sentinel.monitor;

import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.LeavingNodes;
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
  private LeavingNodes leaving = LeavingNodes.NONE;

  DesiredState(SentinelConfig config, VoteLedger ledger) {
    this.config = config;
    this.ledger = ledger;
  }

  /** Applies the settings that were changed at run time, by directive. */
  public void applySettings(Map<String, String> settings) {
    replicas = number(settings.getOrDefault(DatabaseSize.REPLICAS, ""));
    leaving = LeavingNodes.parse(settings.getOrDefault(LeavingNodes.SETTING, ""));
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
    int agreed = setting.in(ledger.committed().sentinels(), config);
    return setting == AgreedSetting.REPLICAS ? replicas.orElse(agreed) : agreed;
  }

  /** Returns the nodes that are being drained of their shard copies. */
  public LeavingNodes leaving() {
    return leaving;
  }
}
