package io.vedette.control.state;

import io.vedette.runtime.file.OwnedFile;
import io.vedette.runtime.process.MemberContext;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Persists the entries of an {@link LwwMap}, so that runtime changes survive a restart. */
public interface LwwStore {
  /** Stores nothing. A process without a data directory gets the entries from its peers. */
  LwwStore NONE =
      new LwwStore() {
        @Override
        public List<String> load() {
          return List.of();
        }

        @Override
        public void save(List<String> lines) {}
      };

  /** Returns the lines that were saved last. Blocks. */
  List<String> load();

  /** Replaces the stored lines. Does not wait for the disk. */
  void save(List<String> lines);

  /**
   * Returns a store backed by a file in the process's own directory, readable only by its owner.
   */
  static LwwStore in(OwnedFile file) {
    return new InFile(file);
  }

  /** Stores one line for each entry. Retries a failed write until it succeeds or is superseded. */
  final class InFile implements LwwStore {
    private static final Logger LOG = LoggerFactory.getLogger("Control");
    private static final int RETRY_MS = 500;
    private static final int IDLE_SECONDS = 1;

    private final ScheduledThreadPoolExecutor disk = MemberContext.current().newWorker("lww-store");
    private final OwnedFile owned;
    private final Path file;

    /** The newest lines that have yet to be written; null if there are none. */
    private final AtomicReference<List<String>> unsaved = new AtomicReference<>();

    private InFile(OwnedFile owned) {
      disk.setKeepAliveTime(IDLE_SECONDS, TimeUnit.SECONDS);
      disk.allowCoreThreadTimeOut(true);
      this.owned = owned;
      this.file = owned.path();
    }

    @Override
    public List<String> load() {
      try {
        return new String(owned.load().orElse(new byte[0]), StandardCharsets.UTF_8)
            .lines()
            .toList();
      } catch (IOException e) {
        LOG.warn("Cannot read {}: {}", file, e.getMessage());
        return List.of();
      }
    }

    @Override
    public void save(List<String> lines) {
      if (unsaved.getAndSet(lines) == null) {
        disk.execute(this::write);
      }
    }

    private void write() {
      List<String> lines = unsaved.getAndSet(null);
      try {
        byte[] text = (String.join("\n", lines) + "\n").getBytes(StandardCharsets.UTF_8);
        owned.write(text);
        if (FailedSaves.ofMember().remove(file)) {
          LOG.info("Writes to {} resumed", file);
        }
      } catch (IOException e) {
        if (FailedSaves.ofMember().add(file, e)) {
          LOG.error("Cannot write {}: {}; retrying", file, e.getMessage());
        }
        if (unsaved.compareAndSet(null, lines)) {
          disk.schedule(this::write, RETRY_MS, TimeUnit.MILLISECONDS);
        }
      }
    }
  }
}
