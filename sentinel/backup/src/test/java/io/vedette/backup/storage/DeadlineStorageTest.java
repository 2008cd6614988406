package io.vedette.backup.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.backup.archive.MapStorage;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Test;

class DeadlineStorageTest {
  @Test
  void aHangingRequestIsAbandonedOnceTheCallerCannotWait() {
    Semaphore response = new Semaphore(0);
    BackupStorage hanging =
        new MapStorage().observedBy((_, _, _) -> response.acquireUninterruptibly());
    AtomicInteger checks = new AtomicInteger();
    BackupStorage storage = new DeadlineStorage(hanging, 1, () -> checks.incrementAndGet() == 3);
    try {
      assertThatThrownBy(() -> storage.directory("sites").list())
          .hasMessage("sites/ does not respond");
      assertThat(checks).hasValue(3);
    } finally {
      response.release();
    }
  }

  @Test
  void requestsDoNotOccupyTheCarriersOfVirtualThreads() throws IOException {
    List<Thread> threads = new CopyOnWriteArrayList<>();
    BackupStorage files =
        new MapStorage().observedBy((_, _, _) -> threads.add(Thread.currentThread()));
    new DeadlineStorage(files, 1, () -> false).list();
    assertThat(threads).hasSize(1).noneMatch(Thread::isVirtual);
  }

  @Test
  void resultsAndErrorsPassThrough() throws IOException {
    BackupStorage storage = new DeadlineStorage(new MapStorage(), 60_000, () -> true);
    byte[] content = new byte[200_000];
    new Random(1).nextBytes(content);
    storage.write("file", content);
    assertThat(storage.read("file")).isEqualTo(content);
    storage.delete("file");
    assertThatThrownBy(() -> storage.read("file")).isInstanceOf(NoSuchFileException.class);
  }

  @Test
  void eachPageOfAListingHasItsOwnTimeout() throws IOException {
    BackupStorage paged =
        new MapStorage()
            .observedBy((_, _, _) -> {
              for (int page = 0; page < 250; page++) {
                LockSupport.parkNanos(10_000_000);
                DeadlineStorage.restartTimeout();
              }
            });
    assertThat(new DeadlineStorage(paged, 2_000, () -> true).list()).isEmpty();
  }
}
