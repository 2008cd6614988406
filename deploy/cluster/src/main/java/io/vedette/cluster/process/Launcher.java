package io.vedette.cluster.process;

import io.vedette.cluster.ClusterException;
import io.vedette.runtime.logging.LogFile;
import io.vedette.runtime.process.ProcessSignals;
import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Starts processes through the launcher script: {@code deploy/vedette} in a checkout, {@code
 * bin/vedette} in a package. Each process gets its own session, so it outlives the shell. The
 * script executes the JVM without forking, so the process id is known immediately.
 */
public record Launcher(
    Path home, Optional<Path> recordings, String jvmOptions, List<String> before) {
  private static final String IN_CHECKOUT = "deploy/vedette";
  private static final String PACKAGED = "bin/vedette";
  private static final int LOG_END_BYTES = 4096;

  /** The launcher of this checkout, or of the package that this process belongs to. */
  public static Launcher ofCheckout() {
    return of(checkout());
  }

  /** The launcher of another checkout, which is built already. */
  public static Launcher of(Path home) {
    return new Launcher(home, Optional.empty(), "", List.of());
  }

  /** Returns a launcher that records a startup cache for the first process of each role. */
  public Launcher recordingInto(Path directory) {
    return new Launcher(home, Optional.of(directory), jvmOptions, before);
  }

  /** Returns a launcher that adds these options to {@code VEDETTE_JVM_OPTS}. */
  public Launcher withJvmOptions(String options) {
    return new Launcher(home, recordings, options, before);
  }

  /** Returns a launcher with a wrapper command, which must exec its arguments. */
  public Launcher behind(String... command) {
    return new Launcher(home, recordings, jvmOptions, List.of(command));
  }

  /**
   * Returns the checkout directory: the one set by the launcher script, or else the nearest
   * directory at or above the working directory that contains {@code deploy/vedette}.
   */
  public static Path checkout() {
    String homeProperty = System.getProperty("vedette.home");
    if (homeProperty != null) {
      return Path.of(homeProperty);
    }
    for (Path at = Path.of("").toAbsolutePath(); at != null; at = at.getParent()) {
      if (Files.isRegularFile(at.resolve(IN_CHECKOUT))) {
        return at;
      }
    }
    throw new ClusterException("cannot find deploy/vedette above the working directory");
  }

  /** Returns whether a directory was built by {@code vedette package} and is not a checkout. */
  public static boolean isPackage(Path home) {
    return Files.isRegularFile(home.resolve(PACKAGED));
  }

  /** Returns the path of the launcher script. */
  public String script() {
    return home.resolve(isPackage(home) ? PACKAGED : IN_CHECKOUT).toString();
  }

  /** Returns the script's path for messages; it is relative if below the working directory. */
  public String displayName() {
    Path script = Path.of(script());
    Path current = Path.of("").toAbsolutePath();
    return script.getParent().getParent().startsWith(current)
        ? current.relativize(script).toString()
        : script();
  }

  /** Runs {@code vedette ARGUMENTS...} to completion, without rebuilding the jars. */
  public ExternalProgram.Output run(Duration bound, List<String> arguments) {
    List<String> command = new ArrayList<>(List.of("env", "VEDETTE_BUILD=never"));
    command.add(script());
    command.addAll(arguments);
    return ExternalProgram.run(command, bound);
  }

  /** Starts a cluster process with additional arguments, appending to its log file. */
  public ProcessId start(ClusterMember member, Path dir, List<String> more) {
    List<String> arguments = new ArrayList<>();
    arguments.add(member.role().command());
    arguments.addAll(List.of("--config", member.configFile(dir).toString()));
    arguments.addAll(more);
    return start(member.logFile(dir), member.name().endsWith("-1"), arguments);
  }

  /** Starts {@code vedette ARGUMENTS...}; output is appended to the log file. */
  public ProcessId start(Path log, List<String> arguments) {
    return start(log, true, arguments);
  }

  private ProcessId start(Path log, boolean mayRecord, List<String> arguments) {
    List<String> command = new ArrayList<>();
    if (!PsEntry.IS_NEEDED) {
      command.add("setsid");
    }
    command.addAll(before);
    command.add(script());
    command.addAll(arguments);
    ProcessBuilder builder =
        new ProcessBuilder(command)
            .redirectInput(new File("/dev/null"))
            .redirectErrorStream(true)
            .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
    if (PsEntry.IS_NEEDED) {
      // macOS has no setsid program.
      builder.environment().put(ProcessSignals.NEW_SESSION_VARIABLE, "1");
    }
    builder.environment().put("VEDETTE_BUILD", "never");
    // The new process shares this process's cgroup, so it must not claim the whole memory limit.
    builder.environment().put("VEDETTE_CGROUP", "shared");
    builder.environment().put(LogFile.OUTPUT_VARIABLE, log.toAbsolutePath().toString());
    builder.environment().put("JAVA_HOME", System.getProperty("java.home"));
    builder
        .environment()
        .merge("VEDETTE_JVM_OPTS", jvmOptions, (given, ours) -> given + " " + ours);
    if (mayRecord && recordings.isPresent()) {
      Path cache = recordings.get().resolve(arguments.getFirst() + ".aot");
      builder.environment().put("VEDETTE_AOT_OUT", cache.toString());
    }
    try {
      return ProcessId.of(builder.start().pid());
    } catch (IOException e) {
      throw new ClusterException("cannot start " + command + ": " + e.getMessage(), e);
    }
  }

  /** Returns the last lines of a log, or a placeholder if there are none. */
  public static String tailOf(Path log) {
    return tailOf(log, 0);
  }

  /** Returns the last lines of a log, ignoring its first {@code afterBytes} bytes. */
  public static String tailOf(Path log, long afterBytes) {
    try (RandomAccessFile file = new RandomAccessFile(log.toFile(), "r")) {
      boolean isRotated = file.length() < afterBytes;
      long start = isRotated ? 0 : afterBytes;
      long from = Math.max(start, file.length() - LOG_END_BYTES);
      byte[] bytes = new byte[(int) (file.length() - from)];
      file.seek(from);
      file.readFully(bytes);
      String text = new String(bytes, StandardCharsets.UTF_8).strip();
      if (from > start) {
        // The first line is probably cut off.
        text = text.substring(text.indexOf('\n') + 1);
      }
      return text.isEmpty() ? "(its log is empty)" : text;
    } catch (IOException e) {
      return "(no log: " + e.getMessage() + ")";
    }
  }
}
