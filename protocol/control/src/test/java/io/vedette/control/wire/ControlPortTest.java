package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.control.message.TopologyUpdate;
import io.vedette.control.message.WireReader;
import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Topology;
import io.vedette.runtime.config.ConfigException;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What reaches a process through its control port, from members and from others. */
class ControlPortTest {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final String OTHER_SECRET = "fedcba9876543210fedcba9876543210";
  private static final ProcessIdentity HERE =
      new ProcessIdentity(new Endpoint("10.0.0.1", 7000), 1);
  private static final ProcessIdentity THERE =
      new ProcessIdentity(new Endpoint("10.0.0.2", 7000), 2);
  private static final ControlMessage MESSAGE =
      new TopologyUpdate(THERE.control(), Topology.none());

  @TempDir private Path directory;
  private final List<String> heard = new ArrayList<>();
  private PeerAuthentication members;

  private final ControlPort.Listener listener =
      new ControlPort.Listener() {
        @Override
        public void onGreeting(Endpoint peer, long incarnation) {
          heard.add(peer + " " + incarnation);
        }

        @Override
        public void onPeerFrame(int kind, Endpoint peer, WireReader in) {
          heard.add(peer + " users");
        }

        @Override
        public void onInquiry(String subject, boolean isSealed, Consumer<byte[]> reply) {
          reply.accept(ControlFrames.reply(0, isSealed, subject));
        }

        @Override
        public void onMessage(Role to, ControlMessage message) {
          heard.add(to + " " + message.getClass().getSimpleName());
        }

        @Override
        public void onSuccessor(Channel successor, long pid, String door) {
          heard.add("successor " + pid);
        }
      };

  @BeforeEach
  void closeThePort() throws Exception {
    members = admission("db", false, SECRET);
  }

  private PeerAuthentication admission(String database, boolean isOpen, String... secrets)
      throws IOException, ConfigException {
    Path file = Files.createTempFile(directory, "secret", "");
    Files.write(file, List.of(secrets));
    return PeerAuthentication.of(
        file.toString(),
        isOpen ? Openness.YES : Openness.UNLESS_SECRET,
        database,
        List.of("10.0.0.1"));
  }

  /** A connection to a port, whose other end is this test. */
  private final class Line {
    private final EmbeddedChannel port = new EmbeddedChannel();
    private EncryptedSession session;

    Line(PeerAuthentication admission) {
      this(admission, ControlFrames.PREFACE);
    }

    Line(PeerAuthentication admission, byte[] start) {
      new ControlPort(Transport.NIO, port.eventLoop(), HERE, admission, listener).accept(port);
      send(start);
    }

    void send(byte[] bytes) {
      if (port.isOpen()) {
        port.writeInbound(Unpooled.wrappedBuffer(bytes));
        port.runPendingTasks();
      }
    }

    void frame(byte[] frame) {
      send(Unpooled.buffer().writeInt(frame.length).writeBytes(frame).array(), frame.length + 4);
    }

    private void send(byte[] buffer, int length) {
      send(Arrays.copyOf(buffer, length));
    }

    byte[] answer() {
      ByteBuf out = port.readOutbound();
      if (out == null) {
        return null;
      }
      byte[] frame = new byte[out.readInt()];
      out.readBytes(frame);
      out.release();
      return frame;
    }

    /** Greets as a process with that admission does, and proves what it can. */
    Line greet(PeerAuthentication as) {
      PeerAuthentication.Offer offer = as.offer(THERE);
      frame(offer.greeting());
      byte[] answer = answer();
      if (answer != null) {
        PeerAuthentication.session(offer, answer)
            .ifPresent(
                begun -> {
                  session = begun;
                  frame(session.encrypt(ControlFrames.proof()));
                });
      }
      return this;
    }

    boolean isOpen() {
      return port.isOpen();
    }
  }

  @Test
  void aMemberIsHeardAndBothProveThemselves() throws Exception {
    Line line = new Line(members).greet(members);
    assertThat(line.session.decrypt(line.answer())).isEqualTo(ControlFrames.proof());
    line.frame(line.session.encrypt(ControlFrames.message(Role.SENTINEL, MESSAGE)));
    line.frame(line.session.encrypt(ControlFrames.ask()));
    assertThat(heard).containsExactly("10.0.0.2:7000 2", "SENTINEL TopologyUpdate");
    assertThat(line.session.decrypt(line.answer())).isEqualTo(ControlFrames.answer());
  }

  /** Only a process that is configured like this one, and on this machine, can. */
  @Test
  void nobodyElseTakesTheProcessesPlace() throws Exception {
    Line line = new Line(members).greet(members);
    line.frame(line.session.encrypt(ControlFrames.succeed(1, "")));
    assertThat(heard).containsExactly("10.0.0.2:7000 2");
  }

  @Test
  void whoeverCannotProveTheSecretIsRefusedWithoutEffect() throws Exception {
    for (PeerAuthentication stranger :
        List.of(
            PeerAuthentication.ALL,
            admission("db", false, OTHER_SECRET),
            admission("other", true, SECRET))) {
      Line line = new Line(members).greet(stranger);
      assertThat(line.isOpen()).isFalse();
    }
    assertThat(new Line(members, ControlFrames.REMOTING_PREFACE).isOpen()).isFalse();
    assertThat(heard).isEmpty();
  }

  /** The remoting behind the port never hears of him. */
  @Test
  void aStrangersTlsIsRefusedByItsFirstRecord() {
    byte[] hello = new byte[200];
    hello[0] = 0x16;
    hello[1] = 0x03;
    hello[4] = (byte) (hello.length - MemberTls.RECORD_HEADER_BYTES);
    Line line = new Line(members, Arrays.copyOf(hello, 100));
    assertThat(line.isOpen()).isTrue();
    line.send(Arrays.copyOfRange(hello, 100, 200));
    assertThat(line.isOpen()).isFalse();
    hello[3] = 0x40;
    assertThat(new Line(members, hello).isOpen()).isFalse();
  }

  @Test
  void aMessageThatIsNotSealedIsNoMessage() throws Exception {
    Line line = new Line(members);
    line.frame(members.offer(THERE).greeting());
    line.frame(ControlFrames.message(Role.SENTINEL, MESSAGE));
    assertThat(line.isOpen()).isFalse();
    assertThat(heard).isEmpty();
  }

  @Test
  void aFrameThatIsRepeatedChangedOrMissingEndsTheConnection() throws Exception {
    for (int how = 0; how < 3; how++) {
      Line line = new Line(members).greet(members);
      heard.clear();
      byte[] frame = line.session.encrypt(ControlFrames.message(Role.SENTINEL, MESSAGE));
      switch (how) {
        case 0 -> {
          line.frame(frame);
          heard.clear();
          line.frame(frame);
        }
        case 1 -> {
          frame[3] ^= 1;
          line.frame(frame);
        }
        default -> line.frame(line.session.encrypt(ControlFrames.message(Role.SENTINEL, MESSAGE)));
      }
      assertThat(line.isOpen()).isFalse();
      assertThat(heard).isEmpty();
    }
  }

  @Test
  void aRecordedConnectionCannotBePlayedAgain() throws Exception {
    PeerAuthentication.Offer offer = members.offer(THERE);
    Line first = new Line(members);
    first.frame(offer.greeting());
    EncryptedSession session = PeerAuthentication.session(offer, first.answer()).orElseThrow();
    byte[] proof = session.encrypt(ControlFrames.proof());
    byte[] message = session.encrypt(ControlFrames.message(Role.SENTINEL, MESSAGE));
    first.frame(proof);
    first.frame(message);
    assertThat(heard).hasSize(2);
    heard.clear();
    Line again = new Line(members);
    again.frame(offer.greeting());
    again.frame(proof);
    again.frame(message);
    assertThat(again.isOpen()).isFalse();
    assertThat(heard).isEmpty();
  }

  @Test
  void oneSecretFollowsAnotherWhileAllRun() throws Exception {
    PeerAuthentication both = admission("db", false, OTHER_SECRET, SECRET);
    new Line(both).greet(members);
    new Line(both).greet(admission("db", false, OTHER_SECRET));
    assertThat(heard).hasSize(2);
  }

  @Test
  void anOpenPortHearsThoseWithoutASecretToo() throws Exception {
    PeerAuthentication open = admission("db", true, SECRET);
    new Line(open)
        .greet(PeerAuthentication.ALL)
        .frame(ControlFrames.message(Role.SENTINEL, MESSAGE));
    new Line(open).greet(members);
    new Line(PeerAuthentication.ALL).greet(open);
    assertThat(heard).hasSize(4);
  }

  @Test
  void noBytesOfAStrangerHaveAnEffect() throws Exception {
    long seed = Long.getLong("vedette.seed", System.nanoTime());
    Random random = new Random(seed);
    byte[] greeting = members.offer(THERE).greeting();
    byte[] message = ControlFrames.message(Role.SENTINEL, MESSAGE);
    for (int i = 0; i < 1_000; i++) {
      Line line = new Line(members);
      for (int part = 0; part < 4; part++) {
        byte[] frame = (random.nextBoolean() ? greeting : message).clone();
        for (int change = random.nextInt(4); change > 0; change--) {
          frame[random.nextInt(frame.length)] = (byte) random.nextInt();
        }
        if (random.nextInt(8) == 0) {
          line.send(frame);
        } else {
          line.frame(frame);
        }
      }
      line.port.finishAndReleaseAll();
      assertThat(heard).as("seed " + seed + ", round " + i).isEmpty();
    }
  }

  @Test
  void withoutASecretAPortIsOpenUnlessThatIsForbidden() throws Exception {
    List<String> anywhere = List.of("*");
    assertThat(PeerAuthentication.of("", Openness.UNLESS_SECRET, "db", anywhere).isOpen()).isTrue();
    assertThat(PeerAuthentication.of("", Openness.YES, "db", anywhere).isOpen()).isTrue();
    assertThat(members.isOpen()).isFalse();
    assertThatThrownBy(() -> PeerAuthentication.of("", Openness.NO, "db", anywhere))
        .isInstanceOf(ConfigException.class)
        .hasMessageContaining("control-secret-file");
  }

  @Test
  void aSecretThatOthersCanReadOrGuessIsRefused() throws Exception {
    assertThatThrownBy(() -> admission("db", false, "short")).hasMessageContaining("32");
    assertThatThrownBy(() -> admission("db", false, "# none")).hasMessageContaining("no secret");
    Path file = Files.writeString(directory.resolve("readable"), SECRET);
    Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));
    assertThatThrownBy(
            () -> PeerAuthentication.of(file.toString(), Openness.NO, "db", List.of("127.0.0.1")))
        .hasMessageContaining("chmod 600");
  }
}
