package io.vedette.tests.process.memory;

import io.vedette.client.RespClient;
import io.vedette.tests.process.memory.PressurePhase.Batch;
import io.vedette.tests.process.memory.PressurePhase.Keys;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The clients of {@link MemoryPressureIT} that keep the database full. They write new keys as fast
 * as they can. After a rejected write they delete some old keys, as an application would.
 */
final class PressureWriters {
  private static final int WRITERS = 2;
  private static final int BATCHES_PER_CONNECTION = 50;
  private static final long DELETED_BYTES = 2 << 20;

  /** A phase with small values must store this much, however long that takes. */
  private static final long MIN_PHASE_BYTES = 1 << 20;

  private final PressureRun run;
  private final AtomicLong acceptedBytes = new AtomicLong();
  private final AtomicLong rejectedBatches = new AtomicLong();
  private final AtomicLong batches = new AtomicLong();

  /** The keys that may still exist, oldest first. */
  private final List<Keys> written = new ArrayList<>();

  private long writtenBytes;
  private volatile PressurePhase phase;

  /** Starts the writers. */
  PressureWriters(PressureRun run, PressurePhase first, Random seeds) {
    this.run = run;
    this.phase = first;
    for (int i = 0; i < WRITERS; i++) {
      Random random = new Random(seeds.nextLong());
      run.repeat("writer " + i, () -> write(random));
    }
  }

  private void write(Random random) throws IOException {
    try (RespClient client = run.connect()) {
      for (int i = 0; i < BATCHES_PER_CONNECTION; i++) {
        Batch batch = phase.batch("batch" + batches.incrementAndGet(), random);
        if (run.send(client, batch.commands())) {
          remember(batch.keys());
          acceptedBytes.addAndGet(batch.keys().bytes());
        } else {
          rejectedBatches.incrementAndGet();
          List<List<String>> deletions = new ArrayList<>(List.of(batch.keys().command("DEL")));
          takeOldest()
              .forEach(
                  keys -> deletions.add(keys.command(random.nextBoolean() ? "DEL" : "UNLINK")));
          run.send(client, deletions);
        }
      }
    }
  }

  private synchronized void remember(Keys keys) {
    written.add(keys);
    writtenBytes += keys.bytes();
    while (run.evicts() && writtenBytes > run.target().maxMemoryBytes()) {
      writtenBytes -= written.removeFirst().bytes();
    }
  }

  private synchronized List<Keys> takeOldest() {
    List<Keys> oldest = new ArrayList<>();
    long remainingBytes = writtenBytes - DELETED_BYTES;
    while (!written.isEmpty() && writtenBytes > remainingBytes) {
      oldest.add(written.removeFirst());
      writtenBytes -= oldest.getLast().bytes();
    }
    return oldest;
  }

  /** Returns the keys of a random batch, which may have been evicted. */
  synchronized Keys someKeys(Random random) {
    return written.isEmpty() ? new Keys("none", 1, 0) : written.get(random.nextInt(written.size()));
  }

  /**
   * Switches to a phase, and waits until it has stored {@code maxmemory} bytes or used its time. A
   * phase with large values always fills the database, and replaces at least a third of the data.
   */
  void fill(PressurePhase next, Duration limit) {
    phase = next;
    long maxMemoryBytes = run.target().maxMemoryBytes();
    long fullBytes = acceptedBytes.get() + maxMemoryBytes;
    long endNs = System.nanoTime() + limit.toNanos();
    long missingBytes = Math.max(maxMemoryBytes - acceptedBytes.get(), maxMemoryBytes / 3);
    awaitWrites(next.hasSmallValues() ? MIN_PHASE_BYTES : missingBytes);
    run.awaitThat(
        "the phase ends", () -> acceptedBytes.get() >= fullBytes || System.nanoTime() - endNs >= 0);
  }

  /** Waits until the database has accepted this many more bytes. */
  void awaitWrites(long bytes) {
    long wanted = acceptedBytes.get() + bytes;
    run.awaitThat("writes make progress", () -> acceptedBytes.get() >= wanted);
  }

  double rejectedShare() {
    return (double) rejectedBatches.get() / Math.max(1, batches.get());
  }

  String statistics() {
    return String.format(
        Locale.ROOT,
        "%d MB stored, %d batches rejected",
        acceptedBytes.get() >> 20,
        rejectedBatches.get());
  }
}
