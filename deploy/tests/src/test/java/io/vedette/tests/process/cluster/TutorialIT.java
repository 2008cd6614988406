package io.vedette.tests.process.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.process.ExternalProgram;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/**
 * Runs the commands of docs/TUTORIAL.md in one shell, and checks that they print the lines that the
 * page shows. The shell has its own namespaces, so the page's ports are free and no process stays.
 */
@Tag("release")
@Timeout(20 * 60)
class TutorialIT {
  private static final Pattern BLOCK =
      Pattern.compile("(?ms)^```(console|python|java)\n(.*?)^```$");
  private static final String SEPARATOR = "--- next command ---";

  private record Step(String command, List<String> output) {}

  @Test
  void theCommandsPrintWhatThePageShows() throws IOException {
    RealTools.skipUnless(System.getProperty("user.name").equals("root"), "namespaces need root");
    RealTools.require("ip", "iproute2");
    RealTools.requirePythonRedis();
    Path directory = TestDirectory.of("tutorial");
    List<Step> steps = new ArrayList<>();
    String page = Files.readString(Checkout.resolve("docs/TUTORIAL.md"));
    for (MatchResult block : BLOCK.matcher(page).results().toList()) {
      List<String> lines = block.group(2).lines().toList();
      if (block.group(1).equals("console")) {
        addSteps(lines.iterator(), steps);
      } else {
        // A program's first line is a comment with its file name.
        Files.write(directory.resolve(lines.getFirst().split(" ")[1]), lines);
      }
    }
    String transcript = run(steps, directory);
    System.out.println(transcript);
    List<String> outputs = List.of(transcript.split(SEPARATOR, -1));
    assertThat(outputs).hasSizeGreaterThan(1).hasSize(steps.size() + 1);
    for (int i = 0; i < steps.size(); i++) {
      List<String> expected = normalize(steps.get(i).output());
      if (!expected.isEmpty()) {
        assertThat(normalize(outputs.get(i).lines().toList()))
            .as(steps.get(i).command())
            .containsSubsequence(expected);
      }
    }
  }

  private static void addSteps(Iterator<String> lines, List<Step> steps) {
    while (lines.hasNext()) {
      String line = lines.next();
      if (line.startsWith("$ ")) {
        StringBuilder command = new StringBuilder(line.substring(2));
        if (line.endsWith("<<'END'")) {
          while (!line.equals("END")) {
            line = lines.next();
            command.append('\n').append(line);
          }
        }
        steps.add(new Step(command.toString(), new ArrayList<>()));
      } else if (!line.equals("...")) {
        steps.getLast().output().add(line);
      }
    }
  }

  private static String run(List<Step> steps, Path directory) throws IOException {
    List<String> script = new ArrayList<>(List.of("ip link set lo up"));
    steps.forEach(step -> script.add(step.command() + "\necho '" + SEPARATOR + "'"));
    Path file = Files.write(directory.resolve("tutorial.sh"), script);
    Path vedette = RealTools.requirePackages().installed().resolve("bin");
    Path java = Path.of(System.getProperty("java.home"), "bin");
    Path python = Path.of(RealTools.PYTHON).getParent();
    List<String> command = new ArrayList<>(List.of("env", "--chdir=" + directory));
    command.add("--unset=VEDETTE_PORTS");
    command.add(
        String.format(
            Locale.ROOT, "PATH=%s:%s:%s:%s", vedette, java, python, System.getenv("PATH")));
    command.add("CLASSPATH=" + System.getProperty("java.class.path"));
    command.add("XDG_STATE_HOME=" + directory);
    command.addAll(List.of("unshare", "--net", "--pid", "--mount-proc", "--kill-child"));
    command.addAll(List.of("bash", file.toString()));
    return ExternalProgram.run(command, Duration.ofMinutes(15)).text();
  }

  /** Hides the widths of columns, and the numbers within a line. A numeric reply must be exact. */
  private static List<String> normalize(List<String> lines) {
    return lines.stream()
        .map(line -> line.strip().replaceAll(" +", " "))
        .filter(line -> !line.isEmpty())
        .map(line -> line.matches("\\d+") ? line : line.replaceAll("\\d+", "0"))
        .toList();
  }
}
