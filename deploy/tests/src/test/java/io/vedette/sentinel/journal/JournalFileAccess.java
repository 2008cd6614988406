package io.vedette.sentinel.journal;

import java.io.IOException;

/** Gives the simulation access to the package-private repair of a {@link JournalFile}. */
public final class JournalFileAccess {
  private JournalFileAccess() {}

  /** Does what the periodic check of {@link FileJournal} does. */
  public static void restore(JournalFile file) throws IOException {
    if (file.isReplaced()) {
      file.restore();
    }
  }
}
