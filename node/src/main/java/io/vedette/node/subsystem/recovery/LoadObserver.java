package io.vedette.node.subsystem.recovery;

/** Receives the progress of a load. Called many times per second on the loading thread. */
public interface LoadObserver {
  /** An observer that ignores all events. */
  LoadObserver NO_OP =
      new LoadObserver() {
        @Override
        public void onStart(long bytes) {
          // Ignored.
        }

        @Override
        public void onProgress(long bytes) {
          // Ignored.
        }

        @Override
        public void writerMemory(long bytes) {
          // Ignored.
        }

        @Override
        public void warning(String text) {
          // Ignored.
        }
      };

  /** Reports the total size of all files. */
  void onStart(long bytes);

  /** Reports the bytes loaded so far from all files. */
  void onProgress(long bytes);

  /** Called after each key of a snapshot. */
  default void keyLoaded() {}

  /** Reports the memory use of the process that wrote the data. */
  void writerMemory(long bytes);

  /** Reports a warning for the operator. The load continues. */
  void warning(String text);
}
