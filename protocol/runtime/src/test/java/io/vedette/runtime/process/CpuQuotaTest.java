package io.vedette.runtime.process;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CpuQuotaTest {
  @TempDir Path mount;

  private Path write(String name, String text) throws IOException {
    Files.createDirectories(mount.resolve(name).getParent());
    return Files.writeString(mount.resolve(name), text + "\n");
  }

  @Test
  void theLowestQuotaOfAGroupAndItsParentsApplies() throws IOException {
    Path membership = write("membership", "0::/pod/container");
    write("pod/container/cpu.max", "max 100000");
    assertThat(CpuQuota.read(membership, mount)).isInfinite();
    write("pod/cpu.max", "25000 100000");
    assertThat(CpuQuota.read(membership, mount)).isEqualTo(0.25);
  }

  @Test
  void aVersion1ContainerHasItsGroupMountedAsTheRoot() throws IOException {
    write("cpu,cpuacct/cpu.cfs_quota_us", "150000");
    write("cpu,cpuacct/cpu.cfs_period_us", "100000");
    assertThat(
            CpuQuota.read(
                write("membership", "5:memory:/docker/1\n4:cpu,cpuacct:/docker/1"), mount))
        .isEqualTo(1.5);
  }
}
