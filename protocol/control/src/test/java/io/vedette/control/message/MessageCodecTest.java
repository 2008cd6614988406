package io.vedette.control.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

class MessageCodecTest {
  @Test
  void everyMessageRoundTrips() {
    for (long seed = 0; seed < 500; seed++) {
      for (ControlMessage message : new Samples(seed).all()) {
        assertThat(MessageCodec.decode(MessageCodec.encode(message))).isEqualTo(message);
      }
    }
  }

  @Test
  void samplesCoverEveryTypeOfMessage() {
    Set<Class<?>> sampled = new HashSet<>();
    new Samples(1).all().forEach(message -> sampled.add(message.getClass()));
    Set<Class<?>> permitted = new HashSet<>();
    permitted.addAll(List.of(ToSentinel.class.getPermittedSubclasses()));
    permitted.addAll(List.of(ToMember.class.getPermittedSubclasses()));
    assertThat(sampled).isEqualTo(permitted);
  }

  @Test
  void aHealthCheckEncodesToLessThan40Bytes() {
    Endpoint from = new Endpoint("127.0.0.1", 25_000);
    byte[] bytes =
        MessageCodec.encode(new HealthCheck(from, "shard-0", 1_000, 7, 1_000_000, 1_000));
    assertThat(bytes).hasSizeLessThan(40);
  }

  @Test
  void anUnknownVersionIsRefusedWithTheVersionInTheError() {
    byte[] bytes = MessageCodec.encode(new Samples(1).all().getFirst());
    bytes[0] = 9;
    assertThatThrownBy(() -> MessageCodec.decode(bytes))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("version 9");
  }

  @Test
  void anUnknownTypeIsRefusedWithItsNumberInTheError() {
    byte[] bytes = MessageCodec.encode(new Samples(1).all().getFirst());
    bytes[1] = 99;
    assertThatThrownBy(() -> MessageCodec.decode(bytes))
        .isInstanceOf(MalformedMessageException.class)
        .hasMessageContaining("unknown type 99");
  }

  @Test
  void everyTruncatedMessageIsRejected() {
    for (ControlMessage message : new Samples(3).all()) {
      byte[] bytes = MessageCodec.encode(message);
      // Zones are optional, because the journals of release 0.3 hold topologies without them.
      WireWriter zones = new WireWriter();
      switch (message) {
        case Propose m -> TopologyCodec.writeZones(zones, m.topology());
        case TopologyUpdate m -> TopologyCodec.writeZones(zones, m.topology());
        default -> {}
      }
      int required = bytes.length - appendedBytes(message) - zones.toByteArray().length;
      for (int length = 0; length < required; length++) {
        byte[] cut = Arrays.copyOf(bytes, length);
        assertThatThrownBy(() -> MessageCodec.decode(cut))
            .isInstanceOf(MalformedMessageException.class);
      }
    }
  }

  /** Returns the size of the trailing fields that release 0.4 does not send. */
  private static int appendedBytes(ControlMessage message) {
    WireWriter out = new WireWriter();
    switch (message) {
      case Announce m -> {
        if (m.stored().isPresent()) {
          out.writeFixedLong(m.stored().get().databaseId());
          TopologyCodec.write(out, m.stored().get().version());
        }
        m.notices().write(out);
      }
      case HealthReport m -> {
        out.writeLong(m.progress().syncedEpoch());
        if (m.condition().isPresent()) {
          CopyCondition.write(out, m.condition().get());
          out.writeLong(m.progress().predecessor());
        }
      }
      case Fence m -> out.writeBoolean(m.mayMoveSlots());
      case FenceAck m -> {
        out.writeLong(m.progress().syncedEpoch());
        out.writeLong(m.progress().predecessor());
      }
      case Vote m -> out.writeList(m.positions(), FsyncedPosition::write);
      case DownVotes m -> {
        out.writeBoolean(m.knowsVoters());
        DownVotes.Standing standing = m.standing().orElseThrow();
        out.writeFixedLong(standing.databaseId());
        out.writeBoolean(standing.requestsToJoin());
        TopologyCodec.writeSettings(out, standing.settings());
        out.writeList(standing.configured(), TopologyCodec::write);
        TopologyCodec.write(out, standing.accepted());
        out.writeString(standing.release());
      }
      case Propose m -> writeAfterZones(out, m.topology());
      case TopologyUpdate m -> writeAfterZones(out, m.topology());
      default -> {}
    }
    return out.toByteArray().length;
  }

  private static void writeAfterZones(WireWriter out, Topology topology) {
    TopologyCodec.writeVoters(out, topology);
    TopologyCodec.writeSentinels(out, topology);
    TopologyCodec.writeHandovers(out, topology);
    TopologyCodec.writeSite(out, topology);
  }

  @Test
  void aMessageOfAReleaseWithoutVotersIsRecognized() {
    for (ControlMessage message : new Samples(3).all()) {
      byte[] bytes = MessageCodec.encode(message);
      switch (MessageCodec.decode(Arrays.copyOf(bytes, bytes.length - appendedBytes(message)))) {
        case Announce m -> assertThat(m.stored()).isEmpty();
        case HealthReport m -> assertThat(m.condition()).isEmpty();
        case DownVotes m -> assertThat(m.knowsVoters()).isFalse();
        case Propose m -> assertThat(TopologyCodec.hasVoters(m.topology())).isFalse();
        case TopologyUpdate m -> assertThat(TopologyCodec.hasVoters(m.topology())).isFalse();
        default -> {}
      }
    }
  }

  @Test
  void fieldsOfLaterReleasesAreIgnored() {
    for (ControlMessage message : new Samples(3).all()) {
      byte[] bytes = MessageCodec.encode(message);
      assertThat(MessageCodec.decode(Arrays.copyOf(bytes, bytes.length + 7))).isEqualTo(message);
    }
  }

  @Test
  void aReportCarriesItsWeightAndRevision() {
    HealthReport report =
        new Samples(1)
            .all().stream()
                .filter(HealthReport.class::isInstance)
                .map(HealthReport.class::cast)
                .findFirst()
                .orElseThrow();
    CopyWeight weight =
        new CopyWeight(
            7_000_000_000L, 1L << 40, List.of(new SlotBand(17, 1, 2), new SlotBand(16_383, 3, 4)));
    HealthReport more = report.with(new HealthReport.More(false, List.of(), Optional.of(weight)));
    assertThat(MessageCodec.decode(MessageCodec.encode(more))).isEqualTo(more);

    byte[] current = MessageCodec.encode(more.withRevision(7));
    assertThat(MessageCodec.decode(current)).isEqualTo(more.withRevision(7));
  }

  @Test
  void anAnnouncementCarriesTheClientAddress() {
    Announce addressed =
        ((Announce) new Samples(2).all().getFirst())
            .withClientAddress(Optional.of(new AnnouncedAddress("a", "b", "c", 1, 2, 3)));
    assertThat(MessageCodec.decode(MessageCodec.encode(addressed))).isEqualTo(addressed);
  }

  @Test
  void aCheckSaysWhichCopiesAreDown() {
    HealthCheck well = new HealthCheck(new Endpoint("s", 1), "shard-0", 1, 2, 3, 4);
    HealthCheck check = well.with(List.of(new DownVote("shard-1", "node-2", 5, true)));
    assertThat(MessageCodec.decode(MessageCodec.encode(check))).isEqualTo(check);
  }

  @Test
  void anAnnouncementOfAnUnsupportedReleaseNamesTheCause() {
    Announce announce = ((Announce) new Samples(1).all().getFirst()).withZone("");
    byte[] current = MessageCodec.encode(announce);
    // Release 0.3 lacks the client address and the zone; 0.2 also the capacity and capabilities.
    for (int missingBytes : new int[] {2, 5}) {
      byte[] old = Arrays.copyOf(current, current.length - appendedBytes(announce) - missingBytes);
      assertThatThrownBy(() -> MessageCodec.decode(old)).hasMessageContaining("too old");
    }
  }

  @Test
  void damagedBytesDecodeOrAreRefusedButNeverBreakTheReader() {
    Random random = new Random(42);
    int refused = 0;
    for (int round = 0; round < 20_000; round++) {
      List<ControlMessage> all = new Samples(round % 50).all();
      byte[] bytes = MessageCodec.encode(all.get(round % all.size()));
      for (int flips = 1 + random.nextInt(3); flips > 0; flips--) {
        bytes[2 + random.nextInt(bytes.length - 2)] ^= (byte) (1 << random.nextInt(8));
      }
      try {
        assertThat(MessageCodec.decode(bytes)).isNotNull();
      } catch (MalformedMessageException e) {
        refused++;
      }
    }
    assertThat(refused).isGreaterThan(1_000);
  }
}
