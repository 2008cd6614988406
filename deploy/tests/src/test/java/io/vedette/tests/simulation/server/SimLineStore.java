package io.vedette.tests.simulation.server;

import io.vedette.control.state.LwwStore;
import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** A small file that is written in the background, like a node's stored topology. */
final class SimLineStore implements LwwStore {
  private static final long WRITE_US = 2_000;

  private final SimNode node;
  private final Path file;

  SimLineStore(SimNode node, Path file) {
    this.node = node;
    this.file = file;
  }

  @Override
  public List<String> load() {
    try {
      return Files.exists(file) ? Files.readAllLines(file) : List.of();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** A disk that hangs or is full keeps the previous content. */
  @Override
  public void save(List<String> lines) {
    node.scheduleOnControlThread(
        WRITE_US,
        () -> {
          if (!node.isDiskHung() && !node.disk().isFull()) {
            write(String.join("\n", lines).getBytes(StandardCharsets.UTF_8));
          }
        });
  }

  private void write(byte[] content) {
    try {
      DurableFile.write(file, ByteBuffer.wrap(content));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }
}
