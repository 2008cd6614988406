package io.vedette.cluster.local;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.ProcessRole;
import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.process.ClusterMember;
import io.vedette.control.wire.ControlDirectives;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.transport.CpuAffinity;
import io.vedette.transport.CpuList;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The {@code --set} options of a local cluster's earlier starts, which the next start repeats. They
 * are read back from the configuration files, which also works for a cluster of an earlier release.
 * {@link PreviousCluster} has the durability settings and the replica port.
 */
public record KeptSettings(List<Setting> settings) {
  public static final KeptSettings NONE = new KeptSettings(List.of());

  private static final String PASSWORD = "requirepass";

  public KeptSettings {
    settings = List.copyOf(settings);
  }

  /** Reads the settings of the cluster in this directory. */
  public static KeptSettings in(Path dir, PreviousCluster former) {
    List<Setting> found = new ArrayList<>();
    for (ProcessRole role : ProcessRole.values()) {
      Set<String> ofOtherRoles = directives(found);
      commonLines(dir, former.members().values(), role).stream()
          .map(ClusterLayout::parseLine)
          .filter(it -> it.appliesTo(role) || it.equals(ClusterOptions.CLOSED))
          .filter(it -> !ofOtherRoles.contains(it.directive()))
          .forEach(found::add);
    }
    if (!directives(found).contains(PASSWORD)) {
      // An edit of one file must not leave the data without a password.
      former.members().values().stream()
          .filter(member -> member.role() != ProcessRole.SENTINEL)
          .flatMap(member -> lines(member.configFile(dir)).stream())
          .map(ClusterLayout::parseLine)
          .filter(it -> it.directive().equals(PASSWORD))
          .findFirst()
          .ifPresent(found::add);
    }
    return new KeptSettings(
        found.stream().filter(it -> !isGenerated(it, found, former) && isUsable(it)).toList());
  }

  /** A line that only some processes of a role have is a manual edit, which must not spread. */
  private static List<String> commonLines(
      Path dir, Collection<ClusterMember> members, ProcessRole role) {
    return members.stream()
        .filter(member -> member.role() == role)
        .map(member -> lines(member.configFile(dir)))
        .reduce((first, second) -> first.stream().filter(second::contains).toList())
        .orElse(List.of());
  }

  private static List<String> lines(Path file) {
    try {
      return Files.readAllLines(file).stream()
          .map(String::strip)
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new ClusterException("cannot read " + file + ": " + e.getMessage(), e);
    }
  }

  private static boolean isGenerated(Setting setting, List<Setting> all, PreviousCluster former) {
    String directive = setting.directive();
    return setting.isManaged()
        || ClusterLayout.NODE_DEFAULTS.contains(setting)
        || directives(former.durability()).contains(directive)
        || directive.equals(ClusterLayout.REPLICA_PORT)
        || directive.equals(ControlDirectives.ZONE.name()) && former.zones() > 0
        || directive.equals("masterauth") && directives(all).contains(PASSWORD)
        || directive.equals("tls-replication") && all.contains(ClusterOptions.CLOSED);
  }

  /** The directory may have moved to a machine or container with other CPUs. */
  private static boolean isUsable(Setting setting) {
    try {
      return !setting.directive().equals(CpuList.SERVER_CPULIST.name())
          || CpuAffinity.rejectionReason(CpuList.parse(setting.value())) == null;
    } catch (InvalidValueException _) {
      return false;
    }
  }

  private static Set<String> directives(List<Setting> settings) {
    return settings.stream().map(Setting::directive).collect(Collectors.toSet());
  }

  /** Returns the settings whose directives this start neither sets nor unsets. */
  public KeptSettings except(List<Setting> given, List<String> unset) {
    Set<String> changed = directives(given);
    return new KeptSettings(
        settings.stream()
            .filter(it -> !changed.contains(it.directive()) && !unset.contains(it.directive()))
            .toList());
  }

  /**
   * Returns the values that replace those which {@link PreviousCluster} keeps. Unsetting a
   * durability setting never makes the cluster less safe.
   */
  public static List<Setting> replacements(List<String> unset) {
    return Stream.concat(
            DurabilityPreset.SAFE.settings().stream(),
            Stream.of(new Setting(ClusterLayout.REPLICA_PORT, "0")))
        .filter(it -> unset.contains(it.directive()))
        .toList();
  }

  /** Returns the directives without their values, which can be passwords. */
  public String names() {
    return settings.stream().map(Setting::directive).distinct().collect(Collectors.joining(", "));
  }
}
