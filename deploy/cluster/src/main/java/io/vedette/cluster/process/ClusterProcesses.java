package io.vedette.cluster.process;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.cluster.ProcessRole;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BiConsumer;

/**
 * Finds a cluster's processes by their command line: {@code --config} with a file in the cluster
 * directory. Recorded process ids are unreliable, because they may be missing or reused.
 */
public final class ClusterProcesses {
  private static final Path PROC = Path.of("/proc");
  private static final String CONFIG = "--config";
  private static final String SENTINEL_MAIN = "io.vedette.sentinel.SentinelMain";
  private static final int MAX_EXEC_MS = 2_000;

  /** Leaves room beside a class path of the largest size that Linux allows. */
  private static final int MAX_COMMAND_LINE_BYTES = 256 * 1024;

  private ClusterProcesses() {}

  /** A running process, by the name of its configuration file. */
  public record Found(ProcessRole role, String name, ProcessId id) {}

  /** Returns the running processes that are configured in this directory, sorted by name. */
  public static List<Found> of(Path dir) {
    Path own = real(dir.resolve("config"));
    Map<String, Found> all = new TreeMap<>();
    scan((process, config) -> {
      if (own.equals(config)) {
        all.put(process.name() + " " + process.id().pid(), process);
      }
    });
    return List.copyOf(all.values());
  }

  /** Returns the configuration directories of the running processes that are not in this one. */
  public static Map<ProcessId, Path> outside(Path dir) {
    Path own = real(dir.resolve("config"));
    Map<ProcessId, Path> found = new HashMap<>();
    scan((process, config) -> found.put(process.id(), config));
    found.values().removeIf(own::equals);
    return found;
  }

  private static void scan(BiConsumer<Found, Path> withConfigDirectory) {
    if (PsEntry.IS_NEEDED) {
      PsEntry.all()
          .filter(ps -> ps.command().contains(CONFIG))
          .forEach(ps -> look(ps.id(), ps::arguments, withConfigDirectory));
      return;
    }
    byte[] buffer = new byte[MAX_COMMAND_LINE_BYTES];
    try (DirectoryStream<Path> processes = Files.newDirectoryStream(PROC, "[0-9]*")) {
      for (Path process : processes) {
        long pid = Long.parseLong(process.getFileName().toString());
        ProcessId.find(pid)
            .ifPresent(id -> look(id, () -> commandLine(process, id, buffer), withConfigDirectory));
      }
    } catch (IOException e) {
      throw new ClusterException("cannot list the processes: " + e.getMessage(), e);
    }
  }

  /** Returns the running processes of one member of the cluster. */
  public static List<Found> named(Path dir, String name) {
    return of(dir).stream().filter(one -> one.name().equals(name)).toList();
  }

  private interface CommandLine {
    List<String> read() throws IOException;
  }

  private static void look(ProcessId id, CommandLine commandLine, BiConsumer<Found, Path> out) {
    try {
      Started started = read(commandLine.read()).orElse(null);
      if (started != null) {
        out.accept(
            new Found(started.role(), started.name(), id),
            real(directoryOf(PROC.resolve(Long.toString(id.pid())), started.file())));
      }
    } catch (IOException _) {
      // The process has exited, or its command line or working directory is not readable.
    }
  }

  /**
   * Waits while the process executes another program, because the kernel shows no command line
   * then. A new process does that several times before its JVM runs.
   */
  private static List<String> commandLine(Path process, ProcessId id, byte[] buffer)
      throws IOException {
    for (int waitedMs = 0;
        waitedMs < MAX_EXEC_MS && id.isAlive() && !id.isExiting() && !id.isKernelThread();
        waitedMs++) {
      try (InputStream in = Files.newInputStream(process.resolve("cmdline"))) {
        // A second read could continue in the command line of the next program.
        int length = in.read(buffer);
        if (length > 0) {
          return List.of(new String(buffer, 0, length, StandardCharsets.UTF_8).split("\0"));
        }
      }
      PollSleep.ms(1);
    }
    return List.of();
  }

  /** The role and configuration file in a command line. */
  record Started(ProcessRole role, Path file) {
    String name() {
      return file.getFileName().toString().replaceFirst("\\.conf$", "");
    }
  }

  /** Reads {@code ... node --config FILE ...}; empty for any other program. */
  static Optional<Started> read(List<String> commandLine) {
    int at = commandLine.indexOf(CONFIG);
    if (at < 1 || at + 1 >= commandLine.size()) {
      return Optional.empty();
    }
    String before = commandLine.get(at - 1);
    Path file = Path.of(commandLine.get(at + 1));
    for (ProcessRole role : ProcessRole.values()) {
      if (before.equals(role.command())
          || role == ProcessRole.SENTINEL && before.equals(SENTINEL_MAIN)) {
        return Optional.of(new Started(role, file));
      }
    }
    return Optional.empty();
  }

  private static Path directoryOf(Path process, Path file) throws IOException {
    Path absolute =
        file.isAbsolute() ? file : Files.readSymbolicLink(process.resolve("cwd")).resolve(file);
    return absolute.normalize().getParent();
  }

  /** Resolves symbolic links. For a deleted directory, returns the normalized absolute path. */
  private static Path real(Path directory) {
    try {
      return directory.toRealPath();
    } catch (IOException _) {
      return directory.toAbsolutePath().normalize();
    }
  }
}
