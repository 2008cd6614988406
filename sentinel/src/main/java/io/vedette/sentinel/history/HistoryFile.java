package io.vedette.sentinel.history;

import io.vedette.sentinel.journal.DurableDirectory;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * Stores a {@link ChangeHistory} with one line for each entry. Appends are not fsynced, so they do
 * not compete with the journal during a failover. Blocking and not thread-safe.
 */
final class HistoryFile {
  private static final long MAX_BYTES = 2 << 20;
  private static final int MAX_READ_BYTES = 16 << 20;

  private final Path path;
  private final ChangeHistory history;
  private Set<String> saved = Set.of();
  private boolean isLoaded;
  private long compactedBytes;

  /** The size that this process has left the file with; 0 if there is no file. */
  private long knownBytes;

  HistoryFile(Path path, ChangeHistory history) {
    this.path = path;
    this.history = history;
  }

  /** Whether the file has been deleted, renamed or replaced. */
  boolean isReplaced() {
    return isLoaded && path.toFile().length() != knownBytes;
  }

  /** Loads the file unless this process has written it, and appends the entries that it lacks. */
  void update() throws IOException {
    if (!isLoaded || isReplaced()) {
      load();
    }
    List<String> lines = history.lines();
    List<String> unsaved = lines.stream().filter(line -> !saved.contains(line)).toList();
    if (!unsaved.isEmpty()) {
      Files.write(path, bytes(unsaved), StandardOpenOption.CREATE, StandardOpenOption.APPEND);
      saved = Set.copyOf(lines);
    }
    knownBytes = path.toFile().length();
  }

  /** Rewrites a large file without its outdated lines. This is the only step that fsyncs. */
  void compact() throws IOException {
    if (isLoaded
        && Files.exists(path)
        && Files.size(path) > Math.max(MAX_BYTES, 2 * compactedBytes)) {
      byte[] bytes = bytes(history.lines());
      DurableDirectory.open(path.getParent()).replace(path, ByteBuffer.wrap(bytes));
      compactedBytes = bytes.length;
      knownBytes = bytes.length;
    }
  }

  private void load() throws IOException {
    saved = Set.of();
    if (Files.exists(path)) {
      try (InputStream in = Files.newInputStream(path)) {
        in.skipNBytes(Math.max(0, Files.size(path) - MAX_READ_BYTES));
        String text = new String(in.readNBytes(MAX_READ_BYTES), StandardCharsets.ISO_8859_1);
        history.merge(text);
        saved =
            text.lines().filter(Set.copyOf(history.lines())::contains).collect(Collectors.toSet());
      }
    }
    isLoaded = true;
  }

  /** The leading line break ends any line that a crash or a full disk has cut short. */
  private static byte[] bytes(List<String> lines) {
    return ("\n" + String.join("\n", lines) + "\n").getBytes(StandardCharsets.US_ASCII);
  }
}
