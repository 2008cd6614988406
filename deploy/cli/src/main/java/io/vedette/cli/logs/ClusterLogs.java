package io.vedette.cli.logs;

import io.vedette.cluster.ClusterException;
import java.io.Closeable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Merges the logs of a local cluster's processes by time. The cluster need not be running. */
public final class ClusterLogs implements Closeable {
  private static final String SUFFIX = ".log";

  private final Path directory;
  private final List<String> names;
  private final int initialLines;
  private final Map<String, LogTail> tails = new TreeMap<>();

  /**
   * Selects the logs. Throws a {@link ClusterException} if a name has none.
   *
   * @param names processes, such as {@code node-1}, or roles, such as {@code node}; empty for all
   * @param initialLines the number of existing lines to read from each log
   */
  public ClusterLogs(Path clusterDir, List<String> names, int initialLines) throws IOException {
    this.directory = clusterDir.resolve("log");
    this.names = names;
    this.initialLines = initialLines;
    List<String> known = listProcesses();
    ClusterException.require(
        !known.isEmpty(),
        "there are no logs in " + directory + "; run 'vedette up', or select a cluster with --dir");
    for (String name : names) {
      ClusterException.require(
          known.stream().anyMatch(process -> hasName(process, name)),
          "unknown process '" + name + "'; choose from " + String.join(", ", known));
    }
  }

  /**
   * Returns the lines since the previous call. If there are several logs, each line names its
   * process.
   */
  public List<String> read() throws IOException {
    List<LogTail.Line> lines = new ArrayList<>();
    for (LogTail tail : tails.values()) {
      lines.addAll(tail.readNew());
    }
    for (String process : listProcesses()) {
      if (isSelected(process) && !tails.containsKey(process)) {
        LogTail tail = new LogTail(process, directory.resolve(process + SUFFIX));
        tails.put(process, tail);
        lines.addAll(tail.readLast(initialLines));
      }
    }
    return lines.stream()
        .sorted(Comparator.comparing(LogTail.Line::time))
        .map(this::format)
        .toList();
  }

  private String format(LogTail.Line line) {
    return tails.size() == 1
        ? line.text()
        : String.format(Locale.ROOT, "%-10s | %s", line.process(), line.text());
  }

  private boolean isSelected(String process) {
    return names.isEmpty() || names.stream().anyMatch(name -> hasName(process, name));
  }

  private static boolean hasName(String process, String name) {
    return process.equals(name) || process.startsWith(name + "-");
  }

  private List<String> listProcesses() throws IOException {
    try (Stream<Path> files = Files.list(directory)) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.endsWith(SUFFIX))
          .map(name -> name.substring(0, name.length() - SUFFIX.length()))
          .sorted()
          .toList();
    } catch (NoSuchFileException _) {
      return List.of();
    }
  }

  @Override
  public void close() throws IOException {
    for (LogTail tail : tails.values()) {
      tail.close();
    }
  }
}
