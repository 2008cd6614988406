package io.vedette.tests.process;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Tests how the launcher finds the memory limit and {@code maxmemory}, which size the heap. */
class HeapSizeTest {
  private static final String HEAP_FOR_800_MB = "-Xmx" + (1028L << 20) + " ";

  @TempDir private Path directory;

  @Test
  void theLastMaxmemoryWinsAcrossIncludedFiles() throws Exception {
    write("conf.d/10-first.conf", "maxmemory 1gb");
    write("conf.d/20-second.conf", "MaxMemory '800MB'\r\n#maxmemory 2gb");
    write("node.conf", "include missing*.conf\nINCLUDE \"conf.d/*.conf\"");
    assertThat(heapOptions("--config node.conf --port 1")).contains(HEAP_FOR_800_MB);
  }

  @Test
  void theCommandLineOverridesTheFile() throws Exception {
    write("server.conf", "maxmemory 1gb");
    assertThat(heapOptions("server.conf --MAXMEMORY 800mb")).contains(HEAP_FOR_800_MB);
    assertThat(heapOptions("server.conf --maxmemory 0")).isEmpty();
    assertThat(heapOptions("")).isEmpty();
  }

  @Test
  void theProcessStillGetsItsStandardInput() throws Exception {
    write("input", "maxmemory 800mb");
    assertThat(shell("exec <input; size_heap -; echo \"${jvm[*]}\"; cat"))
        .contains(HEAP_FOR_800_MB)
        .endsWith("maxmemory 800mb");
  }

  @Test
  void theOutputOfAFailedJvmIsNotUsedAsOptions() throws Exception {
    write("bin/java", "#!/bin/sh\necho Error occurred during initialization of VM; exit 1");
    String sizing = "chmod +x bin/java; java_home=.; size_heap --maxmemory 1gb";
    assertThat(shell(sizing + "; echo \"options: [${jvm[*]}]\"")).endsWith("options: []");
  }

  @ParameterizedTest
  @CsvSource({
    "0::/, memory.max, 536870912, '', 536870912",
    "0::/, memory.max, max, '', 0",
    "0::/system/db, system/db/memory.max, 536870912, '', 536870912",
    "0::/system/db, system/memory.max, 536870912, '', 0",
    "4:memory:/docker/1|0::/, memory/memory.limit_in_bytes, 536870912, '', 536870912",
    "4:memory:/, memory/memory.limit_in_bytes, 9223372036854771712, '', 0",
    "0::/, memory.max, 536870912, VEDETTE_CGROUP=shared, 0",
    "0::/, memory.max, 536870912, VEDETTE_JVM_OPTS=-Xmx100m, 0",
    "0::/, memory.max, 536870912, JAVA_TOOL_OPTIONS=-XX:MaxRAMPercentage=50, 0",
    "0::/, memory.max, 536870912, JDK_JAVA_OPTIONS=-Xmx100m, 0",
    "0::/, memory.max, 536870912, VEDETTE_JVM_OPTS=-XX:MaxRAM=1g, 1g",
    "0::/, memory.max, 536870912, VEDETTE_JVM_OPTS=-Dvedette.max-ram=1g, 1g"
  })
  void theMemoryLimitIsReadFromTheCgroupOfTheProcess(
      String cgroups, String file, String value, String environment, String limit)
      throws Exception {
    write("proc/self/cgroup", cgroups.replace('|', '\n') + "\n");
    write("proc/meminfo", "MemTotal:       16000000 kB\n");
    write("cgroup/system/db/cgroup.procs", "");
    write("cgroup/" + file, value + "\n");
    String find = "unset VEDETTE_CGROUP; " + environment + " find_memory_limit proc cgroup";
    assertThat(shell(find + "; echo $memory_limit")).isEqualTo(limit);
  }

  private void write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private String heapOptions(String arguments) throws Exception {
    return shell("size_heap " + arguments + "; echo \"${jvm[*]}\"");
  }

  private String shell(String commands) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            "bash",
            "-uc",
            ". \"$0\"; jvm=(); " + commands,
            Checkout.resolve("deploy/package/launch.sh").toString());
    builder.environment().put("java_home", System.getProperty("java.home"));
    builder.environment().put("class_path", System.getProperty("java.class.path"));
    builder.environment().put("VEDETTE_CGROUP", "shared");
    builder
        .environment()
        .keySet()
        .removeAll(List.of("VEDETTE_JVM_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS"));
    Process shell = builder.directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    return output.strip();
  }
}
