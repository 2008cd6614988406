package io.vedette.cli.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class HostJoinTest {
  @TempDir private Path examples;
  @TempDir private Path data;
  @TempDir private Path installed;
  private Path configuration;

  @BeforeEach
  void installThePackage() throws IOException {
    Path example = Files.writeString(examples.resolve("node.conf"), "name node-1\ndir " + data);
    configuration = Files.copy(example, installed.resolve("node.conf"));
  }

  @Test
  void anUnusedExampleConfigurationMayBeReplaced() {
    assertThatCode(() -> HostJoin.requireUnused(configuration, examples))
        .doesNotThrowAnyException();
  }

  @Test
  void anEditedConfigurationIsKept() throws IOException {
    Files.writeString(configuration, "name node-7\ndir " + data);
    assertThatThrownBy(() -> HostJoin.requireUnused(configuration, examples))
        .hasMessageContaining("node.conf already exists");
  }

  @Test
  void anExampleConfigurationIsKeptIfItsDataDirectoryIsNotEmpty() throws IOException {
    Files.createDirectory(data.resolve("shard-0"));
    assertThatThrownBy(() -> HostJoin.requireUnused(configuration, examples))
        .hasMessageContaining(data + " contains data");
  }

  @Test
  void aSentinelIsNamedAfterItsHost() {
    assertThat(HostJoin.sentinelName("db4")).isEqualTo("sentinel-db4");
    assertThat(HostJoin.sentinelName("fd00::4")).isEqualTo("sentinel-fd00--4");
  }
}
