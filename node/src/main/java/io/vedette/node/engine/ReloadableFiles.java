package io.vedette.node.engine;

import java.util.function.Consumer;

/** The RDB or append-only file from which a shard copy can reload its data. */
public interface ReloadableFiles {
  /** The files of a copy without persistence. */
  ReloadableFiles NONE =
      new ReloadableFiles() {
        @Override
        public boolean hasFiles() {
          return false;
        }

        @Override
        public boolean loadFiles(Consumer<RecoveredState> then) {
          return false;
        }
      };

  /** Returns whether a restart would load any data file. */
  boolean hasFiles();

  /**
   * Starts to replace the copy's data with that of its files. The process stops if they cannot be
   * loaded.
   *
   * @return false if the copy has no files
   */
  boolean loadFiles(Consumer<RecoveredState> then);
}
