package io.vedette.tests.simulation.site;

import io.vedette.backup.archive.ArchivePace;
import io.vedette.backup.cut.ArchivedConfiguration;
import io.vedette.backup.site.SiteCluster;
import io.vedette.backup.site.SiteController;
import io.vedette.backup.storage.BackupStorage;
import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.SiteChange;
import io.vedette.protocol.topology.Topology;
import io.vedette.tests.simulation.server.SimSentinel;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The real {@link SiteController} on one run of a simulated sentinel. */
final class SimSiteJob implements SiteCluster {
  private final SimSite site;
  private final SimSentinel sentinel;
  private final long incarnation;
  private final SimCalls calls;
  private final SiteController controller;
  private boolean isInRound;
  private long dueMs;

  SimSiteJob(SimSite site, SimSentinel sentinel) {
    this.site = site;
    this.sentinel = sentinel;
    this.incarnation = sentinel.incarnation();
    this.calls = new SimCalls(site.operator());
    BackupStorage storage =
        new SimStorage(
            site.storage().files(), "", () -> !isAlive() || site.storage().isDown().getAsBoolean());
    this.controller =
        new SiteController(this, storage, line -> site.log(sentinel.host() + ": " + line));
  }

  SiteController controller() {
    return controller;
  }

  boolean isAlive() {
    return sentinel.incarnation() == incarnation;
  }

  void runRoundIfDue() {
    if (!isInRound && isAlive() && nowMs() >= dueMs && !topology().isNone()) {
      isInRound = true;
      // Short pauses keep a run cheap.
      long pauseMs = Math.min(controller.runRound(), SimSite.CUT_INTERVAL_MS);
      dueMs = nowMs() + pauseMs;
      isInRound = false;
    }
  }

  @Override
  public Topology topology() {
    return sentinel.topology();
  }

  @Override
  public Set<String> sentinelIds() {
    return site.sentinelIds();
  }

  @Override
  public void request(SiteChange change) {
    site.interleave();
    if (isAlive()) {
      sentinel.requestSiteChange(change);
    }
  }

  @Override
  public Reply call(Endpoint copy, int timeoutMs, String... command) throws IOException {
    site.interleave();
    if (!isAlive()) {
      throw new IOException("the sentinel was killed");
    }
    return calls.call(copy, List.of(command));
  }

  @Override
  public int maxParallelCalls() {
    return 1;
  }

  @Override
  public void configure(ArchivedConfiguration configuration) {
    throw new AssertionError("the simulated archive has no configurations");
  }

  @Override
  public void keepDestination() {
    // The simulated sentinels have no configuration files.
  }

  @Override
  public void recordStandby(boolean hasStandby) {
    // The simulated sentinels have no backup settings. ReplicaLeaseSimTest covers their effect.
  }

  @Override
  public boolean isStandbyRecorded() {
    return true;
  }

  @Override
  public void setArchiveDemand(ArchivePace.Demand demand) {
    // The simulated archiver takes cuts often enough for a switchover.
  }

  @Override
  public long archivedUntilMs() {
    return site.archivedUntilMs();
  }

  @Override
  public long nowMs() {
    return site.operator().wallMs();
  }

  @Override
  public void sleep(long durationMs) {
    site.operator().scheduler().runFor(durationMs);
  }
}
