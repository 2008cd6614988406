package io.vedette.node.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.copy.CopyDirectives;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.InvalidValueException;
import java.util.Collection;
import java.util.List;
import org.junit.jupiter.api.Test;

class SafeDefaultsTest {
  private static final SentinelGroup NEW = SentinelGroup.NONE.createdAt(FeatureLevel.SUPPORTED);

  private final ConfigSet config = new ConfigSet(CopyDirectives.with(NodeDirectives.all()));

  @Test
  void aNewDatabaseKeepsAndConfirmsWrites() {
    SafeDefaults.apply(config, NEW);
    assertThat(values()).containsExactly("yes", "in-sync", "yes");
  }

  @Test
  void aDatabaseThatAnEarlierReleaseCouldRunKeepsItsDefaults() {
    SentinelGroup old = SentinelGroup.NONE.createdAt(FeatureLevel.PREVIOUS_RELEASE);
    SafeDefaults.apply(config, old.withFeatureLevel(FeatureLevel.SUPPORTED));
    assertThat(values()).containsExactly("no", "no", "no");
  }

  @Test
  void anExplicitValueWinsUntilItIsUnset() throws InvalidValueException {
    config.adopt("appendonly", "no");
    SafeDefaults.apply(config, NEW);
    assertThat(values()).containsExactly("no", "in-sync", "yes");
    config.revert("appendonly");
    assertThat(values()).containsExactly("yes", "in-sync", "yes");
  }

  private Collection<String> values() {
    return config.matching(List.of("appendonly", "confirm-writes", "repl-backlog-shared")).values();
  }
}
