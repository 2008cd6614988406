package io.vedette.cluster.process;

import io.vedette.cluster.ClusterException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A process as {@code ps} reports it, for systems without {@code /proc}, such as macOS. There,
 * {@link ProcessHandle} has neither the state nor the CPU time of another process.
 */
record PsEntry(ProcessId id, String state, long cpuNanos, String command) {
  static final boolean IS_NEEDED = Files.notExists(Path.of("/proc/self/stat"));

  private static final String PS =
      "env LC_ALL=C TZ=UTC0 ps -ww -o pid= -o stat= -o time= -o lstart= -o command= ";
  private static final Pattern LINE =
      Pattern.compile("(?m)^ *(\\d+) +(\\S+) +([\\d:.]+) +\\w{3} (.{20}) *(.*)$");
  private static final DateTimeFormatter START =
      DateTimeFormatter.ofPattern("MMM ppd HH:mm:ss yyyy", Locale.US);

  static Optional<PsEntry> find(long pid) {
    return run("-p " + pid).findFirst();
  }

  static Stream<PsEntry> all() {
    return run("-A");
  }

  private static Stream<PsEntry> run(String selection) {
    ExternalProgram.Output output =
        ExternalProgram.run(List.of((PS + selection).split(" ")), Duration.ofMinutes(1));
    // The status is 1 if no process matches.
    if (output.status() > 1) {
      throw new ClusterException("cannot list the processes with ps: " + output.text());
    }
    return parse(output.text());
  }

  static Stream<PsEntry> parse(String output) {
    return LINE.matcher(output).results().map(PsEntry::of);
  }

  private static PsEntry of(MatchResult line) {
    double cpuSeconds =
        Stream.of(line.group(3).split(":")).map(Double::valueOf).reduce(0.0, (a, b) -> a * 60 + b);
    long startSeconds = LocalDateTime.parse(line.group(4), START).toEpochSecond(ZoneOffset.UTC);
    ProcessId id = new ProcessId(Long.parseLong(line.group(1)), startSeconds);
    return new PsEntry(id, line.group(2), Math.round(cpuSeconds * 1e9), line.group(5));
  }

  /** Prefers the JDK's arguments, because {@code ps} joins them and escapes non-ASCII bytes. */
  List<String> arguments() {
    try {
      return List.of(ProcessHandle.of(id.pid()).orElseThrow().info().arguments().orElseThrow());
    } catch (RuntimeException _) {
      // The name of a configuration file may contain spaces.
      return List.of(command.split(" (?=--|\\S+ --config )|(?<=--config) "));
    }
  }
}
