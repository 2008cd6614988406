package io.vedette.backup.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.backup.archive.ArchiveFixture;
import io.vedette.backup.archive.ArchivePace;
import io.vedette.backup.archive.MapStorage;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.client.Reply;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.SiteRequest;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteState;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import java.io.IOException;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Promotions that cannot finish normally. {@code StandbySimTest} covers those that can. */
class SiteControllerTest {
  private static final String HISTORY = "a".repeat(40);
  private static final long CUT_MS = 1_000_000;

  private final MapStorage storage = new MapStorage();
  private final OneShard cluster = new OneShard();
  private boolean isStorageDown;
  private final SiteController controller =
      new SiteController(
          cluster,
          storage.observedBy(
              (_, _, _) -> {
                if (isStorageDown) {
                  throw new IOException("down");
                }
              }),
          _ -> {});

  /** A standby whose master is at offset 10, and rejects every feed. */
  private static final class OneShard implements SiteCluster {
    private Topology topology;
    private long nowMs = CUT_MS + 60_000;

    OneShard() {
      Endpoint node = new Endpoint("node", 1);
      List<CopyLocation> copies = List.of(new CopyLocation("node", node, node));
      Shard shard = new Shard("shard-0", SlotSet.even(0, 1), 1, "node", 1, copies);
      topology =
          new Topology(new TopologyVersion(1, 1), List.of(shard))
              .withDatabaseId(7)
              .withSite(SiteState.NEW_STANDBY.in(SiteRole.STANDBY));
    }

    @Override
    public Topology topology() {
      return topology;
    }

    @Override
    public Set<String> sentinelIds() {
      return Set.of("sentinel");
    }

    @Override
    public void request(SiteChange change) {
      topology = topology.withSite(change.site());
    }

    @Override
    public Reply call(Endpoint copy, int timeoutMs, String... command) {
      return command[2].equals("STATE")
          ? new Reply.Many(List.of(new Reply.Text(HISTORY + ":10"), new Reply.Number(1)))
          : new Reply.Failure("OOM no memory");
    }

    @Override
    public int maxParallelCalls() {
      return 1;
    }

    @Override
    public void configure(ArchivedConfiguration configuration) {}

    @Override
    public void keepDestination() {}

    @Override
    public void setArchiveDemand(ArchivePace.Demand demand) {}

    @Override
    public long archivedUntilMs() {
      return 0;
    }

    @Override
    public long nowMs() {
      return nowMs;
    }

    @Override
    public void sleep(long durationMs) {
      nowMs += durationMs;
    }
  }

  private void archive(long... offsets) throws IOException {
    ArchiveFixture.write(storage, HISTORY, CUT_MS, offsets);
  }

  /** Repeats a request for a minute, and returns the resulting role. */
  private SiteRole run(SiteRequest.Kind kind, long untilMs, long minMs) {
    for (long endMs = cluster.nowMs + 60_000; cluster.nowMs < endMs; ) {
      controller.request(new SiteRequest(kind, 0, untilMs, minMs));
      cluster.sleep(controller.runRound());
    }
    return cluster.topology.site().role();
  }

  @Test
  void onlyAPartialPromotionGivesUpOnAMasterThatCannotApplyTheArchive() throws IOException {
    archive(10, 20);
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, 0)).isEqualTo(SiteRole.STANDBY);
    assertThat(controller.status().error()).contains("OOM");
    assertThat(run(SiteRequest.Kind.PROMOTE_PARTIAL, SiteRequest.LATEST, 0))
        .isEqualTo(SiteRole.PRIMARY);
  }

  @Test
  void aPromotionWithoutTheDestinationLosesNoMoreThanWasShown() throws IOException {
    archive(10);
    controller.runRound();
    isStorageDown = true;
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, CUT_MS + 1))
        .isEqualTo(SiteRole.STANDBY);
    assertThat(controller.status().error()).contains("run it again");
    assertThat(run(SiteRequest.Kind.PROMOTE, SiteRequest.LATEST, CUT_MS))
        .isEqualTo(SiteRole.PRIMARY);
  }

  @Test
  void aStandbyThatHasPassedTheRequestedTimeIsNotPromoted() throws IOException {
    archive(10);
    controller.runRound();
    assertThat(run(SiteRequest.Kind.PROMOTE, CUT_MS - 1, 0)).isEqualTo(SiteRole.STANDBY);
    assertThat(run(SiteRequest.Kind.PROMOTE, CUT_MS, 0)).isEqualTo(SiteRole.PRIMARY);
  }
}
