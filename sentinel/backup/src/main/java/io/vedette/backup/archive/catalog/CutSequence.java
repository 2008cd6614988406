package io.vedette.backup.archive.catalog;

import java.io.IOException;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** The cuts of an archive, which are too many to keep in memory. */
public interface CutSequence {
  /** Passes on all cuts in the order of their times. Overlapping archivers record duplicates. */
  void forEach(Consumer<ArchivedCut> action) throws IOException;

  /** Returns the last cut of {@link #forEach} that is not after a time and passes a test. */
  Optional<ArchivedCut> last(long timeMs, Predicate<ArchivedCut> test) throws IOException;
}
