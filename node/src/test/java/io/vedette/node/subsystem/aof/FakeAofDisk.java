package io.vedette.node.subsystem.aof;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.aof.AofFile;
import io.vedette.protocol.aof.AofManifest;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A fake disk that records what was written and fsynced, and fails on request. */
final class FakeAofDisk {
  /** How the next task ends. */
  enum Fate {
    SUCCEEDS,
    CANNOT_WRITE,
    CANNOT_SYNC
  }

  private static final class Increment {
    final long start;
    final ByteArrayOutputStream stream = new ByteArrayOutputStream();
    int synced;
    boolean broken;

    Increment(long start) {
      this.start = start;
    }

    void sync() {
      synced = stream.size();
    }
  }

  private final Map<String, Increment> increments = new HashMap<>();
  private final Map<String, Long> bases = new HashMap<>();
  private AofManifest activeManifest = AofManifest.empty();
  private Increment open;
  private String spaceShortage;

  /** Sets whether successful tasks report that the space reserve is released. */
  void setReserveReleased(boolean isReleased) {
    spaceShortage = isReleased ? "No space left on device" : null;
  }

  void baseWritten(String name, long offset) {
    bases.put(name, offset);
  }

  AofTaskResult run(long chain, AofTask task, Fate fate) {
    boolean writes = !(task instanceof AofTask.Sync);
    boolean syncs = !(task instanceof AofTask.Write write) || write.fsync() == AofTask.Fsync.INLINE;
    if (fate == Fate.CANNOT_WRITE && writes) {
      return new AofTaskResult(
          chain, task, "No space left on device", false, false, 0, size(), activeManifest, null);
    }
    boolean syncFails = fate == Fate.CANNOT_SYNC && syncs && open != null;
    if (syncFails && !(task instanceof AofTask.Prepare)) {
      if (task instanceof AofTask.Write write) {
        write(write);
      }
      open.broken = true;
      return new AofTaskResult(
          chain, task, "Input/output error", true, false, 0, size(), activeManifest, null);
    }
    succeed(task);
    return new AofTaskResult(
        chain, task, null, false, false, 0, size(), activeManifest, spaceShortage);
  }

  private long size() {
    return open == null ? 0 : open.stream.size();
  }

  private void succeed(AofTask task) {
    switch (task) {
      case AofTask.Write write -> {
        write(write);
        if (write.fsync() == AofTask.Fsync.INLINE) {
          open.sync();
        }
      }
      case AofTask.Sync sync -> {
        assertThat(end(open)).isGreaterThanOrEqualTo(sync.offset());
        open.sync();
      }
      case AofTask.Increment increment -> {
        if (increment.listed()) {
          open.sync();
          activeManifest = increment.manifest();
        }
        open = new Increment(increment.head().streamOffset());
        String name = increment.manifest().lastIncrement().orElseThrow().name();
        assertThat(increments.put(name, open)).as("a name that was used").isNull();
      }
      case AofTask.Install install -> {
        open.sync();
        activeManifest = install.manifest();
      }
      case AofTask.Close _ -> {
        open.sync();
        open = null;
      }
      case AofTask.Prepare _ -> open = null;
      case AofTask.RecordPromise _ -> open.sync();
      case AofTask.Reserve _, AofTask.Check _, AofTask.RemovePromise _ -> {}
      case AofTask.Reopen _ -> throw new IllegalStateException("nothing is read in here");
    }
  }

  private void write(AofTask.Write write) {
    for (AofTask.Piece piece : write.stream()) {
      open.stream.write(piece.bytes(), piece.from(), piece.length());
    }
    assertThat(end(open)).as("end of a block").isEqualTo(write.endOffset());
  }

  private static long end(Increment increment) {
    return increment.start + increment.stream.size();
  }

  /** Returns the stream bytes of the active incremental files. Blocks end at command boundaries. */
  byte[] loadable() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    activeManifest
        .increments()
        .forEach(file -> all.writeBytes(increments.get(file.name()).stream.toByteArray()));
    return all.toByteArray();
  }

  /** Returns the start offset of {@link #loadable}; -1 if there is no active base file. */
  long loadableFrom() {
    return activeManifest.base().map(AofFile::name).map(bases::get).orElse(-1L);
  }

  /** Returns the offset that would survive a power loss; -1 if there is no active base file. */
  long safeOffset() {
    long reached = loadableFrom();
    for (AofFile file : activeManifest.increments()) {
      Increment increment = increments.get(file.name());
      if (reached < 0 || increment.start > reached) {
        return reached;
      }
      assertThat(increment.start).as("start of " + file.name()).isEqualTo(reached);
      reached += increment.synced;
      if (increment.broken || increment.synced < increment.stream.size()) {
        return reached;
      }
    }
    return reached;
  }

  /** Returns the bytes that would survive a power loss, starting at {@link #loadableFrom}. */
  byte[] safeBytes() {
    long length = Math.max(0, safeOffset() - loadableFrom());
    return Arrays.copyOf(loadable(), (int) length);
  }

  /** Returns the names of the files that are loaded at startup. */
  List<String> loaded() {
    return new ArrayList<>(activeManifest.toLoad().stream().map(AofFile::name).toList());
  }

  /**
   * Returns the offset that would survive a crash of the process; -1 if there is no active base
   * file.
   */
  long writtenOffset() {
    return activeManifest.lastIncrement().map(file -> end(increments.get(file.name()))).orElse(-1L);
  }
}
