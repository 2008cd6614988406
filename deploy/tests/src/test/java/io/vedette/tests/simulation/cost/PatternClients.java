package io.vedette.tests.simulation.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;

/**
 * The two connections of a {@link UsagePattern}: the application's, and that of a worker or
 * subscriber. An error reply fails the test, because a refused command would look cheap.
 */
final class PatternClients implements AutoCloseable {
  private static final long TIMEOUT_MS = 2_000;

  private final SimProcess host;
  private final Endpoint proxy;
  private final Client application;
  private final Client worker;

  PatternClients(SimProcess host, Endpoint proxy) {
    this.host = host;
    this.proxy = proxy;
    application = connect();
    worker = connect();
  }

  Client application() {
    return application;
  }

  Client worker() {
    return worker;
  }

  /** Opens another connection, which the caller closes. */
  Client connect() {
    return new Client();
  }

  @Override
  public void close() {
    application.close();
    worker.close();
  }

  private static void requireSuccess(Reply reply) {
    assertThat(reply).isNotInstanceOf(Reply.Failure.class);
    reply.items().forEach(PatternClients::requireSuccess);
  }

  /** A connection to the proxy. Spaces separate the arguments of a command line. */
  final class Client implements AutoCloseable {
    private final SimRespConnection connection = new SimRespConnection(host, proxy);
    private final Deque<List<Reply>> received = new ArrayDeque<>();

    /** Sends a pipeline and returns its last reply. */
    Reply call(String... lines) {
      send(lines);
      return await();
    }

    /** Sends one command whose arguments may contain spaces, and returns its reply. */
    Reply call(List<String> command) {
      connection.send(List.of(command), received::add);
      return await();
    }

    void send(String... lines) {
      connection.send(Stream.of(lines).map(SimRespConnection::command).toList(), received::add);
    }

    void expectMessages(int count) {
      connection.expect(count, received::add);
    }

    /** Waits for the oldest pipeline or the expected messages, and returns the last reply. */
    Reply await() {
      assertThat(host.scheduler().stepUntil(() -> !received.isEmpty(), TIMEOUT_MS))
          .as("the replies arrive without periodic work; see CostMeter.measure")
          .isTrue();
      received.element().forEach(PatternClients::requireSuccess);
      return received.remove().getLast();
    }

    @Override
    public void close() {
      connection.close();
    }
  }
}
