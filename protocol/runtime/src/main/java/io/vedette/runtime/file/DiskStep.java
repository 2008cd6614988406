package io.vedette.runtime.file;

import java.io.IOException;

/** A blocking file operation. */
@FunctionalInterface
public interface DiskStep {
  DiskStep NONE = () -> {};

  void run() throws IOException;
}
