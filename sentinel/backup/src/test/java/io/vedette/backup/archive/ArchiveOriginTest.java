package io.vedette.backup.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.SiteRecord;
import io.vedette.backup.SiteRecords;
import io.vedette.backup.cut.SourceCluster;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import org.junit.jupiter.api.Test;

/** Checks that a standby can identify the primary as soon as the archive has a cut. */
class ArchiveOriginTest {
  private final MapStorage storage = new MapStorage();

  private record Cluster(
      long term, long databaseId, BackupStorage storage, CompletableFuture<SiteRecords> atFirstCut)
      implements SourceCluster {
    @Override
    public long termStartMs() {
      return term * 1_000;
    }

    @Override
    public ClientAccess access() {
      return ClientAccess.OPEN;
    }

    @Override
    public Map<String, Address> masters() throws IOException {
      atFirstCut.complete(SiteRecords.read(storage));
      throw new IOException("no masters");
    }
  }

  private static List<SiteRecord> recordsAtFirstCut(BackupStorage destination, long term)
      throws Exception {
    Cluster cluster = new Cluster(term, 7, destination, new CompletableFuture<>());
    Archiver archiver = new Archiver(cluster, destination, () -> Duration.ofSeconds(2), _ -> {});
    Thread thread = Thread.ofPlatform().start(archiver::run);
    try {
      return cluster.atFirstCut().get(1, TimeUnit.MINUTES).all();
    } finally {
      thread.interrupt();
      thread.join();
    }
  }

  @Test
  void theFirstCutWaitsUntilThePrimaryIsRecorded() throws Exception {
    AtomicBoolean hasFailed = new AtomicBoolean();
    BackupStorage failsOnce =
        storage.observedBy((operation, _, _) -> {
          if (operation.equals("put") && !hasFailed.getAndSet(true)) {
            throw new IOException("down");
          }
        });
    assertThat(recordsAtFirstCut(failsOnce, 0))
        .containsExactly(new SiteRecord(SiteRecord.Kind.ORIGIN, 0, 7, 0));
  }

  @Test
  void aPromotedPrimaryRecordsItsTermInANewDestination() throws Exception {
    assertThat(recordsAtFirstCut(storage, 2))
        .containsExactly(new SiteRecord(SiteRecord.Kind.PRIMARY, 2, 7, 2_000));
  }

  @Test
  void aReplacedPrimaryRecordsNothing() throws Exception {
    SiteRecord promotion = new SiteRecord(SiteRecord.Kind.PRIMARY, 1, 8, 1_000);
    promotion.write(storage);
    assertThat(recordsAtFirstCut(storage, 0)).containsExactly(promotion);
    assertThat(recordsAtFirstCut(storage, 1)).containsExactly(promotion);
  }
}
