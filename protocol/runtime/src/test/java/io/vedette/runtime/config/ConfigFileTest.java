package io.vedette.runtime.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigFileTest {
  private static final Directive<Integer> PORT = Directive.integer("port", 6379, 0, 65535);
  private static final Directive<Long> LIMIT = Directive.memory("limit", 0, 0, Long.MAX_VALUE);
  private static final Directive<String> PASSWORD = Directive.password("requirepass");
  private static final Directive<List<String>> BIND = Directive.texts("bind").alias("listen");

  @TempDir Path directory;

  private final ConfigSet config = new ConfigSet(Directives.of(PORT, LIMIT, PASSWORD, BIND));

  @Test
  void includesAreReadInPlace() throws Exception {
    write("b.conf", "port 2\n");
    write("part-1.conf", "limit 1\nport 8");
    write("part-2.conf", "limit 2kb");
    Path main =
        write(
            "a.conf",
            "include \""
                + directory.resolve("b.conf")
                + "\"\ninclude "
                + directory
                + "/part-*.conf\n"
                + "port 3");
    config.load(ConfigReader.readFile(main));
    assertThat(config.get(PORT)).isEqualTo(3);
    assertThat(config.get(LIMIT)).isEqualTo(2048L);
  }

  @Test
  void aMissingFileAndAnEndlessIncludeAreRefused() throws Exception {
    Path self = directory.resolve("self.conf");
    write("self.conf", "include " + self);
    assertThatThrownBy(() -> config.load(ConfigReader.readFile(self)))
        .hasMessageContaining("include nested deeper than 16 files")
        .hasMessageContaining("self.conf), at line 1");
    Path none = directory.resolve("none.conf");
    assertThatThrownBy(() -> ConfigReader.readFile(none))
        .hasMessage("can't open config file '" + none + "': No such file or directory");
  }

  @Test
  void includesAcceptGlobsInDirectoryNames() throws Exception {
    for (String name : List.of("b", "a", ".hidden")) {
      Files.createDirectory(directory.resolve(name));
      write(name + "/port.conf", "port " + name.length());
      write(name + "/limit.conf", "requirepass " + name);
    }
    config.load(ConfigReader.readText("t", "include " + directory + "/*/*.conf\ninclude /none/*"));
    assertThat(config.get(PORT)).isEqualTo(1);
    assertThat(config.get(PASSWORD)).isEqualTo("b");
  }

  @ParameterizedTest
  @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
  void acceptsByteOrderMarksAndMixedLineEndings(String charset) throws Exception {
    String text = "# Größe\rport 5\r\nlimit 1kb\nrequirepass grün\n";
    for (String mark : List.of("", "\uFEFF")) {
      Path file = Files.write(directory.resolve("e.conf"), (mark + text).getBytes(charset));
      config.load(ConfigReader.readFile(file));
      assertThat(config.get(PORT)).isEqualTo(5);
      assertThat(config.get(LIMIT)).isEqualTo(1024L);
      byte[] password = config.get(PASSWORD).getBytes(StandardCharsets.ISO_8859_1);
      assertThat(new String(password, StandardCharsets.UTF_8)).isEqualTo("grün");
      new ConfigFile(file).rewrite(config);
      assertThat(file).content().startsWith("# Größe\nport 5\n");
    }
  }

  @Test
  void theCommandLineOverrulesStdinAndStdinTheFile() throws Exception {
    Path main = write("a.conf", "port 1\nlimit 1\nrequirepass one");
    CommandLine line =
        CommandLine.parse(
            List.of(
                main.toString(), "--port 3", "--requirepass", "--a b", "--bind", "x", "y", "-"));
    byte[] stdin = "port 2\nlimit 2".getBytes(StandardCharsets.US_ASCII);
    config.load(line.read(new ByteArrayInputStream(stdin)));
    assertThat(config.get(PORT)).isEqualTo(3);
    assertThat(config.get(LIMIT)).isEqualTo(2L);
    assertThat(config.get(PASSWORD)).isEqualTo("--a b");
    assertThat(config.get(BIND)).containsExactly("x", "y");
  }

  @Test
  void aCommandLineNeedsNoFile() throws Exception {
    CommandLine line = CommandLine.parse(List.of("--save", "--port", "5"));
    assertThat(line.file()).isEmpty();
    List<ConfigLine> lines = line.read(new ByteArrayInputStream(new byte[0]));
    assertThat(lines)
        .extracting(ConfigLine::words)
        .containsExactly(List.of("save", ""), List.of("port", "5"));
  }

  @Test
  void rewriteKeepsCommentsIncludesAndLineOrder() throws Exception {
    Path file =
        write("c.conf", "# mine\nport 1\n\nlisten a\nrequirepass old\nport 2\ninclude x.conf\n");
    config.load(ConfigReader.readText("t", "port 9\nbind a 'b c'\nlimit 2048\nrequirepass \"\""));
    new ConfigFile(file).rewrite(config);
    assertThat(file)
        .hasContent(
            """
            # mine
            port 9

            bind a "b c"
            requirepass ""
            include x.conf
            # Generated by CONFIG REWRITE
            limit 2kb
            """);
    new ConfigFile(file).rewrite(config);
    assertThat(file).content().containsOnlyOnce("# Generated").containsOnlyOnce("limit");
    try (var files = Files.list(directory)) {
      assertThat(files).hasSize(1);
    }
  }

  @Test
  void rewritePreservesASymbolicLink() throws Exception {
    Path real = write("real.conf", "port 1\n# a long comment that the new text has not");
    Path link = directory.resolve("link.conf");
    Files.createSymbolicLink(link, real);
    config.put(PORT, 4);
    new ConfigFile(link).rewrite(config);
    assertThat(link).isSymbolicLink();
    assertThat(real).content().startsWith("port 4\n");
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(directory.resolve(name), text);
  }
}
