package io.vedette.tests.process.memory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

import io.vedette.testkit.Checkout;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests how the launcher finds the memory limit, and derives the maximum heap size from it. */
class HeapSizeTest {
  @TempDir private Path directory;

  @ParameterizedTest
  @CsvSource({"512m, 368", "2G, 1808", "1073741824, 848", "100m, 64"})
  void theMaximumHeapSizeFollowsTheMemoryLimit(String limit, long heapMib) throws Exception {
    assertThat(heapOptions("VEDETTE_JVM_OPTS=-XX:MaxRAM=" + limit))
        .startsWith("-Xmx" + (heapMib << 20) + " -Dvedette.memory.limit=");
  }

  @Test
  void withoutALimitTheMaximumHeapSizeIsTheMemoryOfTheHost() throws Exception {
    assertThat(heapOptions("")).startsWith("-XX:MaxRAMPercentage=100 -Dvedette.memory.host=true");
  }

  @ParameterizedTest
  @CsvSource({"VEDETTE_JVM_OPTS", "_JAVA_OPTIONS"})
  void theHeapSizeOfTheUserStays(String variable) throws Exception {
    assertThat(heapOptions(variable + "=-Xmx1g")).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({
    "JAVA_TOOL_OPTIONS, -Xmx64m, inherited=67108864",
    "JDK_JAVA_OPTIONS, -XX:MaxHeapSize=1G, inherited=1073741824",
    "JAVA_TOOL_OPTIONS, -XX:MaxRAMPercentage=5, inherited-percent=5",
    "VEDETTE_JVM_OPTS, -XX:MaxRAMPercentage=37.5, inherited-percent=37.5"
  })
  void aHeapSizeThatIsMeantForAnyJvmBecomesAProperty(
      String variable, String option, String property) throws Exception {
    assertThat(
            shell(
                variable + "='-Da=b " + option + "'; size_heap; echo $" + variable + " ${jvm[*]}"))
        .startsWith("-Da=b -Dvedette.memory." + property + " -XX:MaxRAMPercentage=100");
  }

  @ParameterizedTest
  @CsvSource({"@options", "-XX:VMOptionsFile=options"})
  void aHeapSizeInAnOptionsFileIsNotTakenForTheMemoryOfTheHost(String option) throws Exception {
    write("options", "-Da=b\n-Xmx1g\n");
    assertThat(heapOptions("VEDETTE_JVM_OPTS=" + option)).isEmpty();
    write("options", "# -Xmx1g\n");
    assertThat(heapOptions("VEDETTE_JVM_OPTS=" + option)).contains("vedette.memory.host");
  }

  @Test
  void theMemoryLimitAppliesBesideAHeapSizeThatOverridesTheCommandLine() throws Exception {
    assertThat(heapOptions("_JAVA_OPTIONS=-Xmx200m VEDETTE_JVM_OPTS=-XX:MaxRAM=512m"))
        .contains("-Dvedette.memory.limit=536870912");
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
    "0::/, memory.max, 536870912, VEDETTE_JVM_OPTS=-XX:MaxRAM=1g, 1073741824",
    "0::/, memory.max, 536870912, VEDETTE_JVM_OPTS=-Dvedette.max-ram=1g, 1073741824"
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

  /** The JVM keeps the index of a jar in one array, and ZGC commits 32 MB for a larger one. */
  @ParameterizedTest
  @ValueSource(strings = {"server", "node", "proxy"})
  void theIndexOfEveryJarFitsOnASmallPage(String role) throws Exception {
    Path libraries = Checkout.resolve("deploy/target/lib");
    assumeThat(libraries).as("the jars are built").exists();
    String classPath =
        shell("jars=('" + libraries + "'/*.jar); join_jars " + role + "; echo \"$class_path\"");

    assertThat(classPath.split(":"))
        .anyMatch(jar -> jar.contains("vedette-node"))
        .allSatisfy(jar -> assertThat(indexBytes(Path.of(jar))).as(jar).isLessThan(262_100));
  }

  /** Reads the size of the central directory from the end of a ZIP file without a comment. */
  private static int indexBytes(Path jar) throws IOException {
    byte[] bytes = Files.readAllBytes(jar);
    return ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).getInt(bytes.length - 10);
  }

  private void write(String name, String text) throws IOException {
    Path file = directory.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private String heapOptions(String environment) throws Exception {
    return shell(environment + " size_heap; echo \"${jvm[*]}\"");
  }

  private String shell(String commands) throws Exception {
    ProcessBuilder builder =
        new ProcessBuilder(
            "bash",
            "-uc",
            ". \"$0\"; jvm=(); " + commands,
            Checkout.resolve("deploy/package/launch.sh").toString());
    builder.environment().put("VEDETTE_CGROUP", "shared");
    builder
        .environment()
        .keySet()
        .removeAll(
            List.of("VEDETTE_JVM_OPTS", "JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
    Process shell = builder.directory(directory.toFile()).redirectErrorStream(true).start();
    String output = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(output).isZero();
    return output.strip();
  }
}
