package io.vedette.control.wire;

import io.vedette.control.state.LwwStore;
import java.util.List;

/** Keeps its lines across the simulated restart of a process. */
final class MemoryStore implements LwwStore {
  List<String> lines = List.of();

  @Override
  public List<String> load() {
    return lines;
  }

  @Override
  public void save(List<String> newLines) {
    lines = newLines;
  }
}
