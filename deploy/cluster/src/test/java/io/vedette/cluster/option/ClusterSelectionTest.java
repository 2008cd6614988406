package io.vedette.cluster.option;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.local.HostConfiguration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

class ClusterSelectionTest {
  @TempDir Path etc;

  @Test
  void aReadOnlyCommandFindsTheHostsClusterUnlessAnotherIsNamed() throws IOException {
    assertThat(select().local()).isPresent();
    Files.createFile(etc.resolve("sentinel.conf"));
    // A developer's checkout may have a running cluster, which takes precedence.
    assertThat(select().local().isEmpty())
        .isEqualTo(ClusterDirectory.cluster(null).running().isEmpty());
    assertThat(select("--dir", etc.toString()).local()).isPresent();
  }

  @Test
  void theAdviceNamesTheFileThatTheHostHas() throws IOException {
    HostConfiguration host = new HostConfiguration(etc);
    assertThat(host.advice()).isEmpty();
    Path node = Files.createFile(etc.resolve("node.conf"));
    assertThat(host.advice().orElseThrow()).contains("--config " + node + " --sentinel HOST:PORT");
    Path sentinel = Files.createFile(etc.resolve("sentinel.conf"));
    assertThat(host.advice().orElseThrow()).contains("--config " + sentinel + ",");
  }

  private ClusterSelection select(String... arguments) {
    ClusterSelection selection = CommandLine.populateCommand(new ClusterSelection(), arguments);
    selection.defaultTo(new HostConfiguration(etc));
    return selection;
  }
}
