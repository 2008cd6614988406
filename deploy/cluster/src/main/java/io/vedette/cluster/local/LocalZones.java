package io.vedette.cluster.local;

import io.vedette.cluster.process.ClusterMember;
import io.vedette.control.wire.ControlDirectives;
import java.util.Collection;
import java.util.Map;

/**
 * Assigns the processes of a local cluster to zone-1, zone-2, ... by the numbers in their names.
 */
final class LocalZones {
  private static final String PREFIX = "zone-";

  private LocalZones() {}

  /** Returns the configuration line of a process in a cluster with this many zones. */
  static String line(ClusterMember member, int zones) {
    int number = Integer.parseInt(member.name().substring(member.name().lastIndexOf('-') + 1));
    return ControlDirectives.ZONE.name() + " " + PREFIX + ((number - 1) % zones + 1);
  }

  /** Returns the number of zones that {@link #line} has written to these configurations. */
  static int count(Collection<Map<String, String>> configurations) {
    return configurations.stream()
        .map(directives -> directives.getOrDefault(ControlDirectives.ZONE.name(), ""))
        .filter(zone -> zone.matches(PREFIX + "\\d{1,2}"))
        .mapToInt(zone -> Integer.parseInt(zone.substring(PREFIX.length())))
        .max()
        .orElse(0);
  }
}
