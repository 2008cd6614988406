package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.BootstrapSetup;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class ControlPlaneTest {
  private static final MemberAttributes NODE =
      new MemberAttributes("node-1", List.of(Role.NODE), "rack 1", -7);

  private final Config membership =
      MemberSystemAdapter.setup(
              ControlPlane.membership(
                  new Endpoint("10.0.0.1", 7001),
                  new InetSocketAddress("127.0.0.2", 40001),
                  true,
                  NODE))
          .get(BootstrapSetup.class)
          .orElseThrow()
          .config()
          .get();

  @Test
  void akkaConfigContainsTheAddressesAndRolesOfTheProcess() {
    assertThat(membership.getString("akka.remote.artery.canonical.hostname")).isEqualTo("10.0.0.1");
    assertThat(membership.getInt("akka.remote.artery.canonical.port")).isEqualTo(7001);
    assertThat(membership.getString("akka.remote.artery.bind.hostname")).isEqualTo("127.0.0.2");
    assertThat(membership.getInt("akka.remote.artery.bind.port")).isEqualTo(40001);
    assertThat(membership.getString("akka.remote.artery.transport")).isEqualTo("tls-tcp");
    assertThat(membership.getStringList("akka.cluster.roles"))
        .containsExactly("node", "name:node-1", "zone:rack 1", "incarnation:-7");
  }

  @Test
  void readsCompleteAndPartialAttributes() {
    assertThat(MemberAttributes.fromClusterRoles(NODE.toClusterRoles())).isEqualTo(NODE);
    assertThat(MemberAttributes.fromClusterRoles(List.of("dc-default", "name:p", "proxy")))
        .isEqualTo(new MemberAttributes("p", List.of(Role.PROXY), "", 0));
  }

  @Test
  void sharedSettingsOverrideAkkaDefaultsButNotProcessSettings() {
    Config own = ControlPlane.config(ConfigFactory.parseString("akka.loglevel = DEBUG"));
    assertThat(own.getString("akka.actor.provider")).isEqualTo("local");
    assertThat(own.getString("akka.loglevel")).isEqualTo("DEBUG");
    assertThat(membership.getString("akka.actor.provider")).isEqualTo("cluster");
    assertThat(membership.getBoolean("akka.cluster.jmx.enabled")).isFalse();
    assertThat(membership.getString("akka.loglevel")).isEqualTo("INFO");
  }

  @Test
  void theJoinCompatibilityCheckComparesFewerThan50Settings() {
    List<String> kept =
        membership.getStringList(
            "akka.cluster.configuration-compatibility-check.sensitive-config-paths.vedette");
    List<String> compared =
        membership.entrySet().stream()
            .map(Map.Entry::getKey)
            .filter(key -> kept.stream().noneMatch(key::startsWith))
            .toList();
    assertThat(compared).hasSizeLessThan(50);
    for (String needed :
        List.of(
            "akka.cluster.downing-provider-class",
            "akka.cluster.split-brain-resolver.active-strategy",
            "akka.cluster.typed.receptionist.distributed-key-count")) {
      assertThat(kept).noneMatch(needed::startsWith);
    }
  }

  @Test
  void theLocalActorSystemLoadsNoClusterSerializersOrExtensions() {
    Config local =
        BootstrapAdapter.setup(ConfigFactory.empty())
            .get(BootstrapSetup.class)
            .orElseThrow()
            .config()
            .get();
    assertThat(local.getObject("akka.actor.serializers"))
        .containsKey("typed-misc")
        .doesNotContainKeys("akka-cluster", "artery");
    assertThat(local.getStringList("akka.library-extensions"))
        .hasSize(2)
        .noneMatch(name -> name.contains("stream"));
    assertThat(membership.getObject("akka.actor.serializers"))
        .containsKeys("akka-cluster", "artery");
  }
}
