package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests applications that embed a server in their own process, as their unit tests would. */
class EmbeddedServerIT {
  /** Jars that an embedding application does not get as dependencies. */
  private static final Pattern ABSENT =
      Pattern.compile(
          ".*/(logback|akka-(slf4j|cluster|remote)|netty-[a-z-]*-(native|static|classes))[^/]*");

  /** The only JVM warnings allowed are those that Akka causes. */
  @Test
  void servesSpringInAJvmWithoutOptions(@TempDir Path directory) throws Exception {
    String classPath =
        Pattern.compile(File.pathSeparator)
            .splitAsStream(System.getProperty("java.class.path"))
            .filter(entry -> entry.contains("unix-common") || !ABSENT.matcher(entry).matches())
            .collect(Collectors.joining(File.pathSeparator));
    Path said = directory.resolve("out");
    Path warned = directory.resolve("err");
    String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
    Process program =
        new ProcessBuilder(java, "-cp", classPath, EmbeddedServerProgram.class.getName())
            .redirectOutput(said.toFile())
            .redirectError(warned.toFile())
            .start();
    try {
      assertThat(program.waitFor(WAIT_TIMEOUT)).isTrue();
    } finally {
      program.destroyForcibly();
    }
    assertThat(Files.readAllLines(warned))
        .noneMatch(line -> line.startsWith("Exception"))
        .filteredOn(line -> line.startsWith("WARNING"))
        .allMatch(line -> line.contains("Unsafe"));
    assertThat(Files.readAllLines(said))
        .isEqualTo(
            List.of(
                "100 servers left no thread and no file",
                "Lettuce: 2 orders, ann pays 1000, the script says 42",
                "Jedis: 2 orders, ann pays 1000, the script says 42",
                "long value: 3000002",
                "coroutine: 7"));
  }
}
