package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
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
import io.vedette.testkit.Seeds;
import io.vedette.transport.Transport;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.function.Consumer;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests what the control port accepts from members and from other peers. */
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
        public void onInquiry(String subject, boolean isEncrypted, Consumer<byte[]> reply) {
          reply.accept(ControlFrames.reply(0, isEncrypted, subject));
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
    private final ControlPort controlPort;
    private final ByteBuf received = Unpooled.buffer();
    private final ByteArrayOutputStream sent = new ByteArrayOutputStream();
    private EmbeddedChannel tls;

    Line(PeerAuthentication admission) {
      controlPort = new ControlPort(Transport.NIO, port.eventLoop(), HERE, admission, listener);
      controlPort.accept(port);
    }

    Line send(byte[] bytes) {
      sent.writeBytes(bytes);
      if (port.isOpen()) {
        port.writeInbound(Unpooled.wrappedBuffer(bytes));
        port.runPendingTasks();
      }
      return this;
    }

    /** Returns the bytes that carry a frame on this connection. */
    byte[] encode(byte[] frame) {
      if (tls == null) {
        return withLength(frame);
      }
      tls.writeOutbound(Unpooled.wrappedBuffer(withLength(frame)));
      return drain(tls.outboundMessages());
    }

    Line frame(byte[] frame) {
      return send(encode(frame));
    }

    byte[] reply() {
      byte[] bytes = drain(port.outboundMessages());
      if (tls != null) {
        tls.writeInbound(Unpooled.wrappedBuffer(bytes));
        bytes = drain(tls.inboundMessages());
      }
      if (!received.writeBytes(bytes).isReadable()) {
        return null;
      }
      byte[] frame = new byte[received.readInt()];
      received.readBytes(frame);
      return frame;
    }

    Line sendClientHello(PeerAuthentication as) {
      tls = new EmbeddedChannel(as.controlTls().orElseThrow().clientHandler(port.alloc()));
      return send(drain(tls.outboundMessages()));
    }

    Line greetUnencrypted() {
      return send(ControlFrames.PREFACE).frame(ControlFrames.greeting(THERE));
    }

    Line greet(PeerAuthentication as) {

      if (sendClientHello(as).isOpen()) {
        reply();
        frame(ControlFrames.greeting(THERE));
        assertThat(reply()).isEqualTo(ControlFrames.greeting(HERE));
      }
      return this;
    }

    boolean isOpen() {
      return port.isOpen();
    }
  }

  static byte[] withLength(byte[] frame) {
    return ByteBuffer.allocate(4 + frame.length).putInt(frame.length).put(frame).array();
  }

  private static byte[] drain(Queue<Object> buffers) {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    while (buffers.poll() instanceof ByteBuf buffer) {
      all.writeBytes(ByteBufUtil.getBytes(buffer));
      buffer.release();
    }
    return all.toByteArray();
  }

  @Test
  void membersAuthenticateEachOther() throws Exception {
    Line line = new Line(members).greet(members);
    line.frame(ControlFrames.message(Role.SENTINEL, MESSAGE)).frame(ControlFrames.ping());
    assertThat(heard).containsExactly("10.0.0.2:7000 2", "SENTINEL TopologyUpdate");
    assertThat(line.reply()).isEqualTo(ControlFrames.pong());
  }

  @Test
  void anyFrameOfAListeningMemberMakesItARecentCaller() throws Exception {
    Line line = new Line(members).greet(members);
    line.frame(ControlFrames.inquiry("sentinels"));
    assertThat(line.reply()).isEqualTo(ControlFrames.reply(0, true, "sentinels"));
    assertThat(line.controlPort.recentCallers()).isEmpty();
    line.frame(ControlFrames.ping());
    assertThat(line.controlPort.recentCallers()).containsExactly(THERE.control());
  }

  /** A takeover requires a local process with the same configuration. */
  @Test
  void rejectsATakeoverByAnotherProcess() throws Exception {
    new Line(members).greet(members).frame(ControlFrames.takeover(1, ""));
    assertThat(heard).containsExactly("10.0.0.2:7000 2");
  }

  @Test
  void aPeerWithoutTheSecretIsRefusedWithoutEffect() throws Exception {
    for (PeerAuthentication stranger :
        List.of(admission("db", false, OTHER_SECRET), admission("other", true, SECRET))) {
      assertThat(new Line(members).greet(stranger).isOpen()).isFalse();
    }
    assertThat(new Line(members).greetUnencrypted().isOpen()).isFalse();
    assertThat(new Line(members).send(ControlFrames.REMOTING_PREFACE).isOpen()).isFalse();
    assertThat(heard).isEmpty();
  }

  @Test
  void aClientHelloWithAnotherSecretGetsOnlyAnAlert() throws Exception {
    Line line = new Line(members).sendClientHello(admission("db", false, OTHER_SECRET));
    assertThat(drain(line.port.outboundMessages())).isEqualTo(TlsRefusal.OTHER_SECRET.alert());
  }

  @Test
  void aNonMembersTlsIsRefusedByItsFirstRecord() {
    byte[] hello = new byte[200];
    hello[0] = 0x16;
    hello[1] = 0x03;
    hello[4] = (byte) (hello.length - MemberTls.RECORD_HEADER_BYTES);
    Line line = new Line(members).send(Arrays.copyOf(hello, 100));
    assertThat(line.isOpen()).isTrue();
    line.send(Arrays.copyOfRange(hello, 100, 200));
    assertThat(line.isOpen()).isFalse();
    hello[3] = 0x40;
    assertThat(new Line(members).send(hello).isOpen()).isFalse();
  }

  @Test
  void anUnencryptedMessageIsRejected() {
    Line line = new Line(members).send(ControlFrames.PREFACE);
    line.frame(ControlFrames.greeting(THERE));
    line.frame(ControlFrames.message(Role.SENTINEL, MESSAGE));
    assertThat(line.isOpen()).isFalse();
    assertThat(heard).isEmpty();
  }

  @Test
  void aFrameThatIsRepeatedChangedOrMissingEndsTheConnection() throws Exception {
    for (int how = 0; how < 3; how++) {
      Line line = new Line(members).greet(members);
      heard.clear();
      byte[] bytes = line.encode(ControlFrames.message(Role.SENTINEL, MESSAGE));
      switch (how) {
        case 0 -> {
          line.send(bytes);
          heard.clear();
          line.send(bytes);
        }
        case 1 -> {
          bytes[7] ^= 1;
          line.send(bytes);
        }
        default -> line.frame(ControlFrames.message(Role.SENTINEL, MESSAGE));
      }

      // The sender gets a fatal alert. BoringSSL fails on this side at the next record.
      assertThatThrownBy(line::reply).hasCauseInstanceOf(SSLException.class);
      line.send(bytes);

      assertThat(line.isOpen()).isFalse();
      assertThat(heard).isEmpty();
    }
  }

  @Test
  void aRecordedConnectionCannotBePlayedAgain() throws Exception {
    Line first = new Line(members).greet(members);
    first.frame(ControlFrames.message(Role.SENTINEL, MESSAGE));
    assertThat(heard).hasSize(2);
    heard.clear();
    assertThat(new Line(members).send(first.sent.toByteArray()).isOpen()).isFalse();
    assertThat(heard).isEmpty();
  }

  @Test
  void acceptsBothSecretsDuringARotation() throws Exception {
    PeerAuthentication both = admission("db", false, OTHER_SECRET, SECRET);
    new Line(both).greet(members);
    new Line(both).greet(admission("db", false, OTHER_SECRET));
    assertThat(heard).hasSize(2);
  }

  @Test
  void anOpenPortAdmitsPeersWithoutASecret() throws Exception {
    PeerAuthentication open = admission("db", true, SECRET);
    new Line(open).greetUnencrypted().frame(ControlFrames.message(Role.SENTINEL, MESSAGE));
    new Line(open).greet(members);
    assertThat(heard).hasSize(3);
  }

  @Test
  void fuzzedFramesOfAnUnauthenticatedPeerHaveNoEffect() throws Exception {
    long seed = Seeds.one();
    Random random = new Random(seed);
    byte[] greeting = ControlFrames.greeting(THERE);
    byte[] message = ControlFrames.message(Role.SENTINEL, MESSAGE);
    for (int i = 0; i < 1_000; i++) {
      Line line = new Line(members).send(ControlFrames.PREFACE);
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
  void withoutASecretThePortIsOpenOnlyOnLoopbackOrWithControlOpenYes() throws Exception {
    List<String> anywhere = List.of("*");
    List<String> local = List.of("127.0.0.1", "*");
    assertThat(PeerAuthentication.of("", Openness.UNLESS_SECRET, "db", local).isOpen()).isTrue();
    assertThatThrownBy(() -> PeerAuthentication.of("", Openness.UNLESS_SECRET, "db", anywhere))
        .isInstanceOf(ConfigException.class)
        .hasMessageContainingAll("control-secret-file", "control-open yes");
    assertThat(PeerAuthentication.of("", Openness.YES, "db", anywhere).isOpen()).isTrue();
    assertThat(members.isOpen()).isFalse();
    assertThatThrownBy(() -> PeerAuthentication.of("", Openness.NO, "db", local))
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
