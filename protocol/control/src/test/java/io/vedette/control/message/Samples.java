package io.vedette.control.message;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.Retention;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotMove;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyStamp;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.protocol.topology.Voters;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;

/** One random message of each type. */
final class Samples {
  private final Random random;

  Samples(long seed) {
    random = new Random(seed);
  }

  List<ControlMessage> all() {
    Endpoint from = endpoint();
    return List.of(
        new Announce(
                from,
                "vedette",
                Role.NODE,
                text(),
                random.nextLong(),
                "::1",
                port(),
                random.nextInt(1 << 22),
                version())
            .withZone(text())
            .withStored(new TopologyStamp(random.nextLong(), version()))
            .withNotices(
                new Notices(
                    List.of(),
                    OptionalLong.of(-3),
                    List.of(),
                    release(),
                    false,
                    ServiceReport.NONE)),
        new Announce(from, "vedette", Role.PROXY, text(), 1, "::1", port(), 1, version())
            .withReplicaPort(6390)
            .withExternal(new ExternalAddress(text(), port(), port()))
            .withNotices(
                new Notices(
                    List.of(text()),
                    OptionalLong.empty(),
                    List.of(text()),
                    release(),
                    true,
                    service())),
        new HealthCheck(from, text(), number(), number(), -1, 1_000),
        report(from),
        new Heartbeat(
            from,
            List.of(
                new Heartbeat.Entry(
                    new HealthCheck(from, text(), number(), number(), number(), 1_000),
                    random.nextLong()))),
        new HeartbeatReply(
            from,
            text(),
            number(),
            List.of(new HeartbeatReply.Unchanged(text(), number(), random.nextLong())),
            List.of(report(from).withRevision(random.nextLong()), report(from))),
        new Fence(
            from,
            text(),
            number(),
            random.nextBoolean(),
            false,
            random.nextBoolean()
                ? Optional.of(new Fence.Source(text(), random.nextLong()))
                : Optional.empty(),
            random.nextBoolean()),
        new FenceAck(
            from,
            text(),
            text(),
            random.nextLong(),
            number(),
            number(),
            CopyRole.REPLICA,
            progress(),
            0),
        new DownVotes(
            from,
            "vedette",
            text(),
            "a".repeat(40),
            random.nextLong(),
            number(),
            endpoint(),
            number(),
            version(),
            random.nextBoolean() ? Optional.of(endpoint()) : Optional.empty(),
            number(),
            List.of(new DownVote(text(), text(), number(), random.nextBoolean())),
            text(),
            new DownVotes.Standing(
                random.nextLong(),
                random.nextBoolean(),
                Map.of(text(), 2),
                List.of(from),
                version(),
                release(),
                new FeatureLevel(random.nextInt(1, 9)),
                Optional.of(from)),
            new ExternalAddress(text(), port(), 0)),
        new RequestVote(from, number(), version(), List.of(text(), text())),
        new Vote(
            from,
            number(),
            random.nextBoolean(),
            number(),
            List.of(new FsyncedPosition(text(), text(), number(), number()))),
        new Propose(from, withVoters(topology()), List.of(text()), changes()),
        new Accepted(from, version(), random.nextBoolean(), number()),
        new TopologyUpdate(from, withVoters(topology())),
        new CancelMigrations(from, List.of(new TopologyVersion(number(), number()))),
        new CatchUp(from, text(), version(), number(), "0".repeat(40), number()),
        new CaughtUp(from, text(), text(), random.nextLong(), version(), "0".repeat(40), number()),
        new ClusterStatus(
            from,
            List.of(
                new ClusterStatus.NodeAddress(
                    text(), new AnnouncedAddress(text(), text(), text(), 1, 2, 3))),
            List.of(new ClusterStatus.CopyStatus(text(), text(), random.nextBoolean(), number()))),
        new LeaseRequest(from, appointment(), number()),
        new LeaseGrant(from, text(), appointment(), number()),
        new VerifyReport(
            from,
            text(),
            text(),
            -number(),
            VerifyReport.State.AOF_DAMAGED,
            number(),
            text(),
            number(),
            List.of(number(), -number()),
            List.of(new VerifyReport.Sample(-number(), number(), text()))),
        new OverdueScript(from, text(), text(), text()),
        new FilesDamaged(from, text(), text()),
        new Published(from, text(), text(), new byte[] {1, -2}, new byte[random.nextInt(9)]));
  }

  private LeaseRequest.Appointment appointment() {
    return new LeaseRequest.Appointment(random.nextLong(), text(), number(), random.nextLong());
  }

  Topology topology() {
    int count = 1 + random.nextInt(4);
    List<Shard> shards = new ArrayList<>();
    for (int i = 0; i < count; i++) {
      List<CopyLocation> copies =
          List.of(
              new CopyLocation(
                  "node-1", endpoint(), endpoint(), random.nextBoolean() ? "" : text()),
              new CopyLocation(
                  "node-2", endpoint(), endpoint(), random.nextBoolean() ? "" : text()));
      shards.add(
          new Shard(
              "shard-" + i, SlotSet.even(i, count), number(), "node-2", random.nextLong(), copies));
    }
    return random.nextBoolean() || count == 1
        ? new Topology(version(), shards)
        : moving(new Topology(version(), shards));
  }

  /** Makes node-1 a learner that is about to vote in the first shard. */
  private Topology withVoters(Topology topology) {
    Voters voters =
        new Voters(
            Map.of("node-2", random.nextLong()),
            Set.of("node-1", "node-2"),
            random.nextBoolean() ? Set.of("node-1") : Set.of());
    Shard shard = topology.shards().getFirst();
    return topology
        .with(
            shard
                .withVoters(voters)
                .withRetention(Retention.MEMORY)
                .withDataLoss(text())
                .withLosslessSinceEpoch(shard.epoch()))
        .withDatabaseId(random.nextLong());
  }

  private HealthReport report(Endpoint from) {
    return new HealthReport(
        from,
        text(),
        text(),
        random.nextLong(),
        "f".repeat(40),
        number(),
        number(),
        CopyRole.values()[random.nextInt(3)],
        number(),
        version(),
        progress(),
        random.nextBoolean(),
        number(),
        random.nextBoolean() ? Optional.of(endpoint()) : Optional.empty(),
        100,
        random.nextBoolean(),
        List.of(new ReplicaReport(endpoint(), number(), true)),
        new HealthReport.More(true, List.of(), Optional.empty()).with(condition()));
  }

  private CopyCondition condition() {
    return new CopyCondition(
        Retention.values()[random.nextInt(3)],
        DiskHealth.values()[random.nextInt(4)],
        random.nextBoolean(),
        random.nextBoolean(),
        random.nextBoolean(),
        List.of(text()),
        number(),
        number(),
        new InSyncReport(
            random.nextInt(3),
            List.of(text()),
            List.of(text(), text()),
            random.nextBoolean(),
            List.of("node-2")),
        ConfirmPolicy.values()[random.nextInt(6)],
        CopyActivity.values()[random.nextInt(3)],
        random.nextBoolean() ? text() : "",
        random.nextBoolean());
  }

  /** Migrates slots from the first shard to the second, and plans a migration back. */
  private Topology moving(Topology before) {
    Shard from = before.shards().get(0);
    Shard to = before.shards().get(1);
    SlotSet gone = from.slots().last(1 + random.nextInt(from.slots().size()));
    Topology after =
        before.with(
            from.withSlots(from.slots().without(gone)), to.withSlots(to.slots().with(gone)));
    SlotMove move = new SlotMove(version(), gone, from.name(), to.name(), SlotMove.Phase.CLEANING);
    SlotMove next =
        new SlotMove(version(), to.slots().last(3), to.name(), from.name(), SlotMove.Phase.PLANNED);
    return new Topology(after.version(), after.shards(), List.of(move, next), random.nextInt(3));
  }

  private ReplicationProgress progress() {
    return new ReplicationProgress(
        "0".repeat(40), number(), number(), number(), random.nextBoolean());
  }

  private Endpoint endpoint() {
    return new Endpoint("host-" + random.nextInt(9), port());
  }

  private int port() {
    return 1 + random.nextInt(65_535);
  }

  private TopologyVersion version() {
    return new TopologyVersion(number(), number());
  }

  private long number() {
    return random.nextLong() >>> (1 + random.nextInt(62));
  }

  private String text() {
    return "näme-" + random.nextInt(1_000);
  }

  private ServiceReport service() {
    ServiceReport.Traffic traffic =
        new ServiceReport.Traffic(text(), number(), number(), number(), number(), number());
    Outage outage =
        new Outage(
            List.of(text()), number(), number(), List.of(text()), number(), number(), text(), true);
    return new ServiceReport(
        7, true, traffic, List.of(traffic), Optional.of(outage), List.of(outage));
  }

  private ProcessRelease release() {
    return new ProcessRelease(text(), new FeatureLevel(random.nextInt(1, 9)));
  }

  private ProposedChanges changes() {
    ClusterChange change =
        new ClusterChange(
            new TopologyVersion(7, 1),
            text(),
            ClusterChange.Kind.HANDOVER,
            text(),
            new ClusterChange.Explanation(
                text(), text(), List.of(new ClusterChange.Step(12, text()))));
    return new ProposedChanges(List.of(change), List.of(change, change));
  }
}
