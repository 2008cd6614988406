package io.vedette.node.subsystem.replication.replica;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.BootstrapSetup;
import akka.actor.setup.ActorSystemSetup;
import akka.actor.testkit.typed.javadsl.ActorTestKit;
import akka.actor.testkit.typed.javadsl.TestProbe;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import com.typesafe.config.ConfigFactory;
import io.vedette.control.LoopDispatchers;
import io.vedette.node.engine.loop.EventLoops;
import io.vedette.node.subsystem.replication.common.HandshakeSettings;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotLoader;
import io.vedette.transport.CpuList;
import io.vedette.transport.Transport;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.function.Supplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Tests the actor against a socket. It reports every failure, in any state, to its shard. */
class MasterLinkTest {
  private static final Duration TIMEOUT = Duration.ofMinutes(1);
  private static final String HANDSHAKE = "+PONG\r\n+OK\r\n+OK\r\n+OK\r\n+OK\r\n";
  private static final String SNAPSHOT = "+FULLRESYNC " + "1".repeat(40) + " 0\r\n$100\r\n";
  private static final int NUMBER = 7;
  private static final Supplier<MasterInput.SnapshotTarget> NO_SNAPSHOT =
      () -> {
        throw new OutOfMemoryError("planted");
      };

  private final EventLoops loops = new EventLoops(Transport.NIO, 1, CpuList.ANY);
  private final LoopDispatchers dispatchers = new LoopDispatchers(loops.all());
  private final ActorTestKit kit =
      ActorTestKit.create(
          ActorSystem.create(
              Behaviors.empty(),
              "master-link",
              ActorSystemSetup.create(
                  BootstrapSetup.create(
                      dispatchers.config().withFallback(ConfigFactory.load("no-such-file"))),
                  dispatchers)));
  private final TestProbe<LinkEvent> shard = kit.createTestProbe();

  @AfterEach
  void end() {
    kit.shutdownTestKit();
    loops.shutDown(1000);
  }

  @Test
  void reportsAnUnexpectedFailureWhileConnecting() {
    // Without an address, the link throws a NullPointerException when it connects.
    start(null, "", NO_SNAPSHOT);
    assertThat(lost()).contains("unexpected failure");
  }

  @Test
  void reportsAnUnexpectedFailureDuringTheHandshake() throws IOException {
    try (ServerSocket master = master()) {
      // Without a password object, the handshake throws when it builds the AUTH command.
      start(endpoint(master), null, NO_SNAPSHOT);
      try (Socket connection = master.accept()) {
        say(connection, HANDSHAKE);
        assertThat(lost()).contains("unexpected failure", "NullPointerException");
        awaitClose(connection);
      }
    }
  }

  @Test
  void reportsAnUnexpectedFailureWhileLoadingASnapshot() throws IOException {
    try (ServerSocket master = master()) {
      start(endpoint(master), "", NO_SNAPSHOT);
      try (Socket connection = master.accept()) {
        say(connection, HANDSHAKE + SNAPSHOT);
        assertThat(lost()).contains("unexpected failure", "planted");
        awaitClose(connection);
      }
    }
  }

  @Test
  void anInvalidSnapshotClosesTheLink() throws IOException {
    Keyspace keyspace = new Keyspace(1, new Random(1), (database, key) -> {});
    try (ServerSocket master = master()) {
      start(
          endpoint(master),
          "",
          () -> new MasterInput.SnapshotTarget(keyspace, new SnapshotLoader(keyspace)));
      try (Socket connection = master.accept()) {
        say(connection, HANDSHAKE + SNAPSHOT + "no snapshot at all");
        assertThat(lost()).startsWith("Failed to load the snapshot from the master");
        awaitClose(connection);
      }
    }
  }

  @Test
  void streamsAcknowledgesAndReusesTheBatchThatTheShardReturns() throws IOException {
    try (ServerSocket master = master()) {
      ActorRef<MasterLink.Message> link = start(endpoint(master), "", NO_SNAPSHOT);
      try (Socket connection = master.accept()) {
        say(connection, HANDSHAKE + "+CONTINUE\r\n*1\r\n$4\r\nPING\r\n");
        CommandBatch first = next(LinkEvent.Stream.class).batch();
        link.tell(new MasterLink.Recycle(first));
        link.tell(new MasterLink.Acknowledge(14, 3));
        awaitInput(connection, "$3\r\nACK\r\n$2\r\n14\r\n$4\r\nFACK\r\n$1\r\n3\r\n");
        say(connection, "*1\r\n$4\r\nPING\r\n");
        CommandBatch second = next(LinkEvent.Stream.class).batch();
        say(connection, "*1\r\n$4\r\nPING\r\n");
        assertThat(List.of(second, next(LinkEvent.Stream.class).batch())).contains(first);
        link.tell(new MasterLink.Stop());
        shard.expectTerminated(link, TIMEOUT);
        awaitClose(connection);
      }
    }
  }

  private static void awaitInput(Socket connection, String end) throws IOException {
    connection.setSoTimeout((int) TIMEOUT.toMillis());
    StringBuilder input = new StringBuilder();
    while (!input.toString().endsWith(end)) {
      int next = connection.getInputStream().read();
      assertThat(next).as("input so far: %s", input).isNotNegative();
      input.append((char) next);
    }
  }

  private ActorRef<MasterLink.Message> start(
      Endpoint master, String password, Supplier<MasterInput.SnapshotTarget> targets) {
    HandshakeSettings settings =
        new HandshakeSettings(
            "", password, 1, "", "run", "", 0, Optional.empty(), "", DatabaseCheck.NONE);
    return kit.spawn(
        MasterLink.create(
            new MasterLink.Environment(loops.dialer(0), shard.getRef()::tell, targets, () -> ""),
            new MasterTarget(NUMBER, master, settings, "1".repeat(40), 1, false, 60_000)),
        "link",
        DispatcherSelector.fromConfig(LoopDispatchers.name(0)));
  }

  private String lost() {
    return next(LinkEvent.Lost.class).reason();
  }

  private <E extends LinkEvent> E next(Class<E> type) {
    LinkEvent event = shard.receiveMessage(TIMEOUT);
    while (!type.isInstance(event)) {
      event = shard.receiveMessage(TIMEOUT);
    }
    assertThat(event.linkNumber()).isEqualTo(NUMBER);
    return type.cast(event);
  }

  private static ServerSocket master() throws IOException {
    return new ServerSocket(0, 5, InetAddress.getLoopbackAddress());
  }

  private static Endpoint endpoint(ServerSocket master) {
    return new Endpoint("127.0.0.1", master.getLocalPort());
  }

  private static void say(Socket connection, String lines) throws IOException {
    connection.getOutputStream().write(lines.getBytes(StandardCharsets.US_ASCII));
  }

  /** Discards input until the peer closes the connection, and throws if that times out. */
  private static void awaitClose(Socket connection) throws IOException {
    connection.setSoTimeout((int) TIMEOUT.toMillis());
    try {
      connection.getInputStream().readAllBytes();
    } catch (SocketException _) {
      // A peer that closes with unread input resets the connection.
    }
  }
}
