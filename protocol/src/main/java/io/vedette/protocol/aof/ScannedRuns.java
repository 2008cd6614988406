package io.vedette.protocol.aof;

import java.io.IOException;
import java.util.ArrayDeque;

/**
 * Queues the runs of commands and the annotations that an {@link AofScanner} has parsed but not yet
 * delivered, each with its file position and replication offset.
 */
final class ScannedRuns {
  /** Consecutive commands, or one annotation. */
  private static final class Run {
    /** Null for commands. */
    final AofAnnotation annotation;

    long start;
    long end;
    long streamOffset;

    Run(AofAnnotation annotation, long start, long end, long streamOffset) {
      this.annotation = annotation;
      this.start = start;
      this.end = end;
      this.streamOffset = streamOffset;
    }
  }

  private final ArrayDeque<Run> runs = new ArrayDeque<>();

  /** Returns the file position of the first queued byte; {@code Long.MAX_VALUE} without one. */
  long start() {
    return runs.isEmpty() ? Long.MAX_VALUE : runs.getFirst().start;
  }

  /** Queues a command, and merges it into an adjacent run. */
  void addCommand(long start, long end, long streamOffset) {
    Run last = runs.peekLast();
    if (last != null && last.annotation == null && last.end == start) {
      last.end = end;
    } else {
      runs.add(new Run(null, start, end, streamOffset));
    }
  }

  void addAnnotation(AofAnnotation annotation, long start) {
    runs.add(new Run(annotation, start, start, 0));
  }

  /** Delivers and removes the first annotation or piece of a run, up to a file position. */
  void deliverNext(long until, AofSource source, ScanWindow window, AofVisitor visitor)
      throws IOException, AofException {
    Run run = runs.getFirst();
    switch (run.annotation) {
      case null -> {
        int delivered =
            window.visitPiece(
                source,
                run.start,
                Math.min(run.end, until),
                (bytes, at, length) ->
                    visitor.onCommands(bytes, at, length, run.start, run.streamOffset));
        run.start += delivered;
        run.streamOffset += delivered;
      }
      case AofAnnotation.History history -> visitor.onHistory(history);
      case AofAnnotation.Timestamp time -> visitor.onTimestamp(time.unixSeconds(), run.start);
      case AofAnnotation.Checksum _ ->
          throw new IllegalStateException("a checksum line is never delivered");
    }
    if (run.start == run.end) {
      runs.removeFirst();
    }
  }
}
