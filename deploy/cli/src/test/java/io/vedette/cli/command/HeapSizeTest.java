package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.Launcher;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * What the launcher finds of {@code maxmemory}, by which it sizes the heap before there is a JVM.
 */
class HeapSizeTest {
  private static final long MB = 1 << 20;

  @TempDir private Path folder;

  @ParameterizedTest
  @ValueSource(
      strings = {
        "maxmemory 100mb",
        "MaxMemory 100MB",
        "  maxmemory\t104857600  ",
        "maxmemory \"100mb\"\r\n",
        "maxmemory '100mb'\r\nport 1\r\n",
        "maxmemory 1gb\nmaxmemory-policy allkeys-lru\nmaxmemory 100mb\n#maxmemory 2gb",
        "include conf.d/*.conf",
        "INCLUDE \"conf.d/*.conf\"\r\n",
        "include 'conf.d/with blank'",
        "maxmemory 1gb\ninclude conf.d/20*",
        "include nested.conf\ninclude missing.conf\ninclude conf.d/none*",
        "include server.conf\nmaxmemory 100mb"
      })
  void theLastWordCountsWhereverItStands(String text) throws Exception {
    write("conf.d/10-first.conf", "maxmemory 1gb");
    write("conf.d/20-second.conf", "maxmemory 100mb\r\n");
    write("conf.d/.hidden.conf", "maxmemory 3gb");
    write("conf.d/with blank", "maxmemory 100mb");
    write("nested.conf", "include conf.d/*.conf");
    write("server.conf", text);
    assertThat(maxmemory("server.conf")).isEqualTo(100 * MB);
    assertThat(maxmemory("--config", "server.conf", "--port", "1")).isEqualTo(100 * MB);
  }

  @Test
  void theCommandLineOverrulesTheFile() throws Exception {
    write("server.conf", "maxmemory 1gb");
    write("more.conf", "maxmemory 100mb");
    assertThat(maxmemory("server.conf", "--MAXMEMORY", "100mb")).isEqualTo(100 * MB);
    assertThat(maxmemory("server.conf", "--maxmemory 100mb")).isEqualTo(100 * MB);
    assertThat(maxmemory("server.conf", "--include", "more.conf")).isEqualTo(100 * MB);
    assertThat(maxmemory("--maxmemory", "2gb", "--maxmemory", "0")).isZero();
    assertThat(maxmemory("--port", "1")).isZero();
    assertThat(maxmemory()).isZero();
  }

  private void write(String name, String text) throws IOException {
    Path file = folder.resolve(name);
    Files.createDirectories(file.getParent());
    Files.writeString(file, text);
  }

  private long maxmemory(String... arguments) throws IOException, InterruptedException {
    Path script = Launcher.checkout().resolve("deploy/package/launch.sh");
    List<String> command = new ArrayList<>(List.of("bash", "-euc"));
    command.add(". " + script + "; find_maxmemory \"$@\"; printf %s \"$maxmemory\"");
    command.add("launch");
    command.addAll(List.of(arguments));
    Process shell =
        new ProcessBuilder(command).directory(folder.toFile()).redirectErrorStream(true).start();
    String answer = new String(shell.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    assertThat(shell.waitFor()).as(answer).isZero();
    return Long.parseLong(answer);
  }
}
