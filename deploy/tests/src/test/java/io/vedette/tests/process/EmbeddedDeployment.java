package io.vedette.tests.process;

import io.vedette.cluster.local.ClusterOptions.Setting;
import io.vedette.cluster.local.ClusterStateFile;
import io.vedette.cluster.local.ClusterStateFile.Running;
import io.vedette.cluster.local.DurabilityPreset;
import io.vedette.cluster.local.PreviousCluster;
import io.vedette.cluster.process.ProcessId;
import io.vedette.embedded.VedetteCluster;
import io.vedette.embedded.VedetteClusterOptions;
import io.vedette.embedded.VedetteMember;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.Stream;

/**
 * An embedded cluster with a state file, so that commands find it by its directory. The file lists
 * this JVM as the process of every running member, so a test must not signal those processes.
 */
final class EmbeddedDeployment {
  private final VedetteCluster cluster;
  private final ClusterStateFile initial;

  /** Starts without an AOF or write confirmation, as a {@link TestDeployment} does. */
  EmbeddedDeployment(VedetteClusterOptions options, String... settings) {
    Map<String, String> all = new LinkedHashMap<>();
    DurabilityPreset.OFF.forEach(it -> all.put(it.directive(), it.value()));
    Stream.of(settings).map(Setting::parse).forEach(it -> all.put(it.directive(), it.value()));
    VedetteClusterOptions complete = options;
    for (Map.Entry<String, String> setting : all.entrySet()) {
      complete = complete.set(setting.getKey(), setting.getValue());
    }
    cluster = complete.start();
    PreviousCluster.Shape shape = PreviousCluster.in(cluster.directory()).orElseThrow().shape();
    initial =
        new ClusterStateFile(
            cluster.directory(),
            shape.shards(),
            shape.replicas(),
            all.getOrDefault("requirepass", ""),
            List.of());
    save();
  }

  ClusterStateFile state() {
    ProcessId jvm = ProcessId.of(ProcessHandle.current().pid());
    return new ClusterStateFile(
        initial.dir(),
        initial.shards(),
        initial.replicas(),
        initial.password(),
        cluster.members().stream()
            .map(it -> new Running(it.layout(), it.isRunning() ? jvm : ProcessId.NONE))
            .toList());
  }

  private synchronized void save() {
    try {
      state().save();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  void apply(String member, Consumer<VedetteMember> action) {
    action.accept(cluster.member(member));
    save();
  }

  void revive() {
    cluster.members().stream().filter(it -> !it.isRunning()).forEach(VedetteMember::restart);
    save();
    awaitReady();
  }

  void awaitReady() {
    cluster.awaitReady();
  }

  void close() {
    cluster.close();
    save();
  }
}
