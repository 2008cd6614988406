package io.vedette.node.process;

import static io.vedette.node.subsystem.aof.AofDirectives.APPENDFSYNC;
import static io.vedette.node.subsystem.aof.FsyncPolicy.ALWAYS;
import static io.vedette.node.subsystem.aof.FsyncPolicy.EVERYSEC;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.subsystem.aof.FsyncPolicy;
import io.vedette.node.subsystem.confirm.ConfirmDirectives;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import io.vedette.runtime.config.InvalidValueException;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class DefaultFsyncPolicyTest {
  private final ConfigSet config =
      new ConfigSet(Directives.of(APPENDFSYNC, ConfirmDirectives.WRITES));
  private final DefaultFsyncPolicy policy = new DefaultFsyncPolicy(config);
  private final List<FsyncPolicy> changes = new ArrayList<>();

  @BeforeEach
  void confirmWrites() throws InvalidValueException {
    config.onChange(APPENDFSYNC, changes::add);
    config.adopt("confirm-writes", "in-sync");
  }

  @Test
  void theDefaultFollowsTheFeatureLevelAndTheConfirmationPolicy() throws InvalidValueException {
    policy.onFeatureLevel(FeatureLevel.RELEASE_0_10);
    assertThat(changes).isEmpty();

    policy.onFeatureLevel(FeatureLevel.RELEASE_0_11);
    assertThat(config.matching(List.of("appendfsync"))).containsEntry("appendfsync", "always");

    config.adopt("confirm-writes", "no");
    assertThat(changes).startsWith(ALWAYS).endsWith(EVERYSEC);
  }

  @Test
  void aChangeOfBothDirectivesReachesTheListeners() throws InvalidValueException {
    policy.onFeatureLevel(FeatureLevel.RELEASE_0_11);
    config.change(List.of("confirm-writes", "no", "appendfsync", "everysec"), false);

    assertThat(changes).containsExactly(ALWAYS, EVERYSEC);
  }

  @Test
  void aValueThatWasSetBeforeTheUpgradeAppliesUntilItIsUnset() throws InvalidValueException {
    policy.onFeatureLevel(FeatureLevel.RELEASE_0_10);
    config.adopt("appendfsync", "everysec");
    assertThat(config.isDefault(APPENDFSYNC)).as("omitted by CONFIG REWRITE").isFalse();
    policy.onFeatureLevel(FeatureLevel.RELEASE_0_11);
    assertThat(changes).isEmpty();

    config.revert("appendfsync");
    assertThat(changes).containsExactly(ALWAYS);
  }
}
