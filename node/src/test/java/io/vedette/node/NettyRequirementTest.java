package io.vedette.node;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.util.Version;
import org.junit.jupiter.api.Test;

class NettyRequirementTest {
  @Test
  void namesTheVersionOfTheBuildAndHowToSetIt() {
    String version = Version.identify().get("netty-transport").artifactVersion();
    assertThatThrownBy(() -> NettyRequirement.check(ClassLoader.getPlatformClassLoader()))
        .hasMessageContaining("netty.version to " + version);
  }
}
