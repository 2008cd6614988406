package io.vedette.node.subsystem.recovery;

/** Receives the progress of a load. Called many times per second on the loading thread. */
public interface LoadObserver {
  /** A load that nobody watches. */
  LoadObserver NOBODY =
      new LoadObserver() {
        @Override
        public void onStart(long bytes) {
          // Nobody asked.
        }

        @Override
        public void onProgress(long bytes) {
          // Nobody asked.
        }

        @Override
        public void writerMemory(long bytes) {
          // Nobody asked.
        }

        @Override
        public void warning(String text) {
          // Nobody asked.
        }
      };

  /** All the files together have so many bytes. */
  void onStart(long bytes);

  /** So many bytes of all the files have been taken in. */
  void onProgress(long bytes);

  /** A key of a snapshot has been taken in. */
  default void keyLoaded() {}

  /** The process that wrote the data used so much memory. */
  void writerMemory(long bytes);

  /** Something that an operator should read, though the load goes on. */
  void warning(String text);
}
