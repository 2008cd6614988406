package io.vedette.sentinel.view;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.control.message.Notices;
import io.vedette.control.message.Role;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

class ZoneReportTest {
  private static final Endpoint ANY = new Endpoint("h", 1);

  /** Takes one letter per copy and per sentinel: its zone, in upper case if it is down, or "-". */
  private static List<String> warnings(String copyZones, String sentinelZones) {
    List<CopyLocation> copies = new ArrayList<>();
    for (int i = 0; i < copyZones.length(); i++) {
      copies.add(
          new CopyLocation("n" + i, new Endpoint("h", i + 1), ANY, zone(copyZones.charAt(i))));
    }
    List<ProcessView> sentinels = new ArrayList<>();
    for (char letter : sentinelZones.toCharArray()) {
      boolean isUp = !Character.isUpperCase(letter);
      sentinels.add(
          new ProcessView(
              Role.SENTINEL,
              "s" + sentinels.size(),
              1,
              ANY,
              ANY,
              isUp,
              Optional.empty(),
              Optional.empty(),
              zone(letter),
              Notices.NONE));
    }
    Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 1, "n0", 1, copies);
    Set<Endpoint> usable =
        copies.stream()
            .filter(it -> !Character.isUpperCase(copyZones.charAt(copies.indexOf(it))))
            .map(CopyLocation::endpoint)
            .collect(Collectors.toSet());
    Topology topology = new Topology(new TopologyVersion(1, 1), List.of(shard));
    topology =
        topology.withSentinels(topology.sentinels().withFeatureLevel(FeatureLevel.SUPPORTED));
    return ZoneReport.of(
            new FailureModel(topology, sentinels, usable, usable, usable, sentinels.size() / 2 + 1))
        .warnings();
  }

  private static String zone(char letter) {
    return letter == '-' ? "" : String.valueOf(Character.toLowerCase(letter));
  }

  @Test
  void spreadAndUnlabeledClustersHaveNoWarnings() {
    assertThat(warnings("abc", "abc")).isEmpty();
    assertThat(warnings("aabbc", "aabbc")).isEmpty();
    assertThat(warnings("---", "---")).isEmpty();
  }

  @Test
  void aMajorityInOneZoneIsReported() {
    assertThat(warnings("aab", "abc")).singleElement().asString().contains("zone a", "shard-0");
    assertThat(warnings("abc", "abb")).singleElement().asString().contains("zone b", "quorum");
  }

  @Test
  void aZoneWithOnlySentinelsStopsWritesOnlyWithoutAReplicaLease() {
    assertThat(warnings("abc", "add"))
        .singleElement()
        .asString()
        .contains("zone d would prevent failovers");
    assertThat(warnings("Abc", "ddd")).anyMatch(it -> it.contains("zone d would stop all writes"));
  }

  @Test
  void twoOfFourCopiesInOneZoneAreReported() {
    assertThat(warnings("aabc", "abc"))
        .singleElement()
        .asString()
        .contains("zone a would stop confirmed", "shard-0");
  }

  @Test
  void zoneWarningsCountOnlyRunningProcesses() {
    assertThat(warnings("Abc", "abc")).hasSize(2).noneMatch(text -> text.contains("zone a"));
    assertThat(warnings("abc", "Abc")).hasSize(2).allMatch(text -> text.contains("quorum"));
  }

  @Test
  void processesWithoutAZoneAreNamed() {
    assertThat(warnings("ab-", "a-c")).containsExactly("availability-zone is not set on n2, s1");
  }
}
