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
      int required = bytes.length - optionalBytes(message);
      for (int length = 0; length < required; length++) {
        byte[] cut = Arrays.copyOf(bytes, length);
        assertThatThrownBy(() -> MessageCodec.decode(cut))
            .isInstanceOf(MalformedMessageException.class);
      }
    }
  }

  /** Returns the size of the trailing fields that a stored topology or a report may lack. */
  private static int optionalBytes(ControlMessage message) {
    WireWriter out = new WireWriter();
    switch (message) {
      case HealthReport m when !m.condition().inSync().creatingAof().isEmpty() ->
          out.writeList(m.condition().inSync().creatingAof(), WireWriter::writeString);
      case TopologyUpdate m -> TopologyCodec.writeAdditions(out, m.topology());
      default -> {}
    }
    return out.toByteArray().length;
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
  void aHeartbeatThatLacksItsLastFieldIsOfAReleaseThatIsTooOld() {
    for (ControlMessage message : new Samples(3).all()) {
      if (message instanceof Announce || message instanceof DownVotes) {
        byte[] bytes = MessageCodec.encode(message);
        byte[] older = Arrays.copyOf(bytes, bytes.length - 1);
        assertThatThrownBy(() -> MessageCodec.decode(older)).hasMessageContaining("too old");
      }
    }
  }

  @Test
  void onlyATopologyRequiresItsFeatureLevel() {
    Endpoint from = new Endpoint("s", 1);
    Topology raised =
        Topology.none()
            .withSentinels(SentinelGroup.NONE.withFeatureLevel(FeatureLevel.RELEASE_0_10));
    assertThat(new Samples(3).all()).allMatch(message -> MessageCodec.encode(message)[0] == 1);
    assertThat(List.of(new TopologyUpdate(from, raised), new Propose(from, raised, List.of())))
        .allMatch(message -> MessageCodec.encode(message)[0] == 5)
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
