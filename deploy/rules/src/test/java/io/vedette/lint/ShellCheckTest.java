package io.vedette.lint;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Runs ShellCheck on every shell script of the repository. */
class ShellCheckTest {
  private static final Pattern SHEBANG = Pattern.compile("#!.*\\b(ba|da)?sh\\b.*");
  private static final Set<String> GENERATED = Set.of(".git", ".vedette", "target");

  @Test
  void shellScriptsHaveNoFindings() throws IOException, InterruptedException {
    assumeTrue(
        isInstalled() || "true".equals(System.getenv("CI")),
        "shellcheck is not installed (package shellcheck)");
    List<String> scripts = scriptsIn(Path.of(""));
    assertThat(scripts).contains(".ci/run", "deploy/vedette", "deploy/package/launch.sh");

    List<String> command =
        new ArrayList<>(
            List.of("shellcheck", "--norc", "--external-sources", "--source-path=SCRIPTDIR"));
    command.addAll(scripts);
    Process shellCheck = new ProcessBuilder(command).redirectErrorStream(true).start();
    String findings = shellCheck.inputReader().readAllAsString();
    assertThat(shellCheck.waitFor()).as(findings).isZero();
  }

  private static boolean isInstalled() {
    return Stream.of(System.getenv("PATH").split(File.pathSeparator))
        .anyMatch(directory -> new File(directory, "shellcheck").canExecute());
  }

  private static List<String> scriptsIn(Path directory) throws IOException {
    List<String> scripts = new ArrayList<>();
    try (Stream<Path> entries = Files.list(directory)) {
      for (Path entry : entries.sorted().toList()) {
        if (Files.isRegularFile(entry) && isScript(entry)) {
          scripts.add(entry.toString());
        } else if (Files.isDirectory(entry)
            && !GENERATED.contains(entry.getFileName().toString())) {
          scripts.addAll(scriptsIn(entry));
        }
      }
    }
    return scripts;
  }

  private static boolean isScript(Path file) throws IOException {
    try (BufferedReader text = Files.newBufferedReader(file, ISO_8859_1)) {
      return file.toString().endsWith(".sh")
          || text.lines().limit(1).anyMatch(SHEBANG.asMatchPredicate());
    }
  }
}
