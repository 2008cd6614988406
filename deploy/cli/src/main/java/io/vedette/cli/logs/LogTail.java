package io.vedette.cli.logs;

import io.vedette.runtime.logging.LogFile;
import java.io.ByteArrayOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the end of one process's log, and follows it across rotations. */
final class LogTail implements Closeable {
  private static final Pattern TIME = Pattern.compile("\\d{4}-\\d\\d-\\d\\d [\\d:.]{12}");

  /**
   * A line of a log.
   *
   * @param time its timestamp, or else that of the previous line, as in a stack trace
   */
  record Line(String process, String time, String text) {}

  private final String process;
  private final Path path;
  private final ByteArrayOutputStream partialLine = new ByteArrayOutputStream();
  private final byte[] buffer = new byte[16 * 1024];
  private InputStream in = InputStream.nullInputStream();
  private Object inode;
  private String time = "";

  LogTail(String process, Path path) {
    this.process = process;
    this.path = path;
  }

  /** Returns the last lines, including those of rotated files. Call it first, and only once. */
  List<Line> readLast(int count) throws IOException {
    Deque<Line> last = new ArrayDeque<>();
    for (int i = LogFile.MAX_ROTATED_FILES; i >= 0; i--) {
      read(
          LogFile.rotated(path, i),
          line -> {
            last.add(line);
            if (last.size() > count) {
              last.remove();
            }
          });
    }
    return List.copyOf(last);
  }

  /** Returns the lines that were completed since the previous read. */
  List<Line> readNew() throws IOException {
    List<Line> lines = new ArrayList<>();
    read(path, lines::add);
    return lines;
  }

  /** Reads the rest of the open file, and then the given file if that is another one. */
  private void read(Path file, Consumer<Line> lines) throws IOException {
    try {
      Object current = Files.readAttributes(file, BasicFileAttributes.class).fileKey();
      if (!current.equals(inode)) {
        drain(lines);
        InputStream next = Files.newInputStream(file);
        in.close();
        in = next;
        inode = current;
      }
    } catch (NoSuchFileException _) {
      // The log has not been rotated that often, or is being rotated now.
    }
    drain(lines);
  }

  private void drain(Consumer<Line> lines) throws IOException {
    for (int length = in.read(buffer); length > 0; length = in.read(buffer)) {
      int start = 0;
      for (int i = 0; i < length; i++) {
        if (buffer[i] == '\n') {
          partialLine.write(buffer, start, i - start);
          lines.accept(takeLine());
          start = i + 1;
        }
      }
      partialLine.write(buffer, start, length - start);
    }
  }

  private Line takeLine() {
    String text = partialLine.toString(StandardCharsets.UTF_8);
    partialLine.reset();
    Matcher timestamp = TIME.matcher(text);
    if (timestamp.lookingAt()) {
      time = timestamp.group();
    }
    return new Line(process, time, text);
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
