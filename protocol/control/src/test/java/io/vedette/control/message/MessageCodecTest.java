package io.vedette.control.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.protocol.topology.SentinelGroup;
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
        .hasMessageContaining("needs feature level 9");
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

  /**
   * Returns the size of the trailing fields that release 0.6 does not send, or that old files lack.
   */
  private static int appendedBytes(ControlMessage message) {
    WireWriter out = new WireWriter();
    switch (message) {
      case Announce m -> {
        out.writeLong(m.notices().release().featureLevel().number());
        out.writeBoolean(m.notices().isTakingOver());
      }
      case HealthReport m -> m.condition().inSync().writeTrailingFields(out);
      case Fence m -> {
        out.writeBoolean(m.source().isPresent());
        m.source()
            .ifPresent(
                source -> {
                  out.writeString(source.node());
                  out.writeFixedLong(source.incarnation());
                });
      }
      case DownVotes m -> {
        out.writeLong(m.standing().release().featureLevel().number());
        out.writeLong(m.standing().readyLevel().number());
      }
      case Propose m -> writeAfterZones(out, m.topology());
      case TopologyUpdate m -> writeAfterZones(out, m.topology());
      default -> {}
    }
    return out.toByteArray().length + bytesAfterRelease07(message);
  }

  private static int bytesAfterRelease07(ControlMessage message) {
    WireWriter out = new WireWriter();
    switch (message) {
      case Announce m when m.role() == Role.PROXY -> {
        out.writeLong(m.replicaPort());
        m.notices().service().write(out);
        m.external().write(out);
      }
      case DownVotes m -> {
        MessageCodec.writeOptional(out, m.standing().proxyVote());
        m.external().write(out);
      }
      case Propose m -> ProposedChanges.write(out, m.changes());
      case Fence m -> out.writeBoolean(m.mayMasterServe());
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
  void aHeartbeatWithoutALevelIsOfRelease06AndAShorterOneIsTooOld() {
    for (ControlMessage message : new Samples(3).all()) {
      if (message instanceof Announce || message instanceof DownVotes) {
        byte[] bytes = MessageCodec.encode(message);
        byte[] previous = Arrays.copyOf(bytes, bytes.length - appendedBytes(message));
        ControlMessage read = MessageCodec.decode(previous);
        assertThat(
                read instanceof Announce m
                    ? m.notices().release()
                    : ((DownVotes) read).standing().release())
            .isEqualTo(ProcessRelease.RELEASE_0_6);
        WireWriter version = new WireWriter();
        version.writeString(
            (message instanceof Announce m
                    ? m.notices().release()
                    : ((DownVotes) message).standing().release())
                .version());
        byte[] older = Arrays.copyOf(previous, previous.length - version.toByteArray().length);
        assertThatThrownBy(() -> MessageCodec.decode(older)).hasMessageContaining("too old");
      }
    }
  }

  @Test
  void release07ReportsNoReplicaPortAndNoProxyVote() {
    for (ControlMessage message : new Samples(3).all()) {
      byte[] bytes = MessageCodec.encode(message);
      ControlMessage read =
          MessageCodec.decode(Arrays.copyOf(bytes, bytes.length - bytesAfterRelease07(message)));
      if (message instanceof Announce sent) {
        assertThat(read)
            .isEqualTo(
                sent.withReplicaPort(0)
                    .withExternal(ExternalAddress.NONE)
                    .withNotices(sent.notices().withService(ServiceReport.NONE)));
      } else if (read instanceof DownVotes votes) {
        assertThat(votes.standing().proxyVote()).isEmpty();
      }
    }
  }

  @Test
  void release08ReportsNoExternalAddress() {
    for (ControlMessage message : new Samples(3).all()) {
      if (message instanceof DownVotes sent) {
        WireWriter external = new WireWriter();
        sent.external().write(external);
        byte[] bytes = MessageCodec.encode(sent);
        DownVotes read =
            (DownVotes)
                MessageCodec.decode(
                    Arrays.copyOf(bytes, bytes.length - external.toByteArray().length));
        assertThat(read.standing()).isEqualTo(sent.standing());
        assertThat(read.announcedApi()).isEqualTo(sent.api());
      }
    }
  }

  @Test
  void onlyATopologyRequiresItsFeatureLevel() {
    Endpoint from = new Endpoint("s", 1);
    Topology raised =
        Topology.none()
            .withSentinels(SentinelGroup.NONE.withFeatureLevel(FeatureLevel.RELEASE_0_7));
    assertThat(new Samples(3).all()).allMatch(message -> MessageCodec.encode(message)[0] == 1);
    assertThat(List.of(new TopologyUpdate(from, raised), new Propose(from, raised, List.of())))
        .allMatch(message -> MessageCodec.encode(message)[0] == 2)
        .allMatch(message -> MessageCodec.decode(MessageCodec.encode(message)).equals(message));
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
