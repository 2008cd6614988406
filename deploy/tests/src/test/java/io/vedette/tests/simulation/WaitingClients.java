package io.vedette.tests.simulation;

import static io.vedette.tests.simulation.workload.SimRespConnection.command;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.workload.SimClients;
import io.vedette.tests.simulation.workload.SimRespConnection;
import java.util.ArrayList;
import java.util.List;

/**
 * Clients of one proxy that block on, watch and subscribe to one name for a whole run. Unless they
 * get an error, they must notice a write or a message at the end, wherever the name is by then.
 */
final class WaitingClients {
  private static final long TIMEOUT_MS = 5_000;

  private final SimClients host;
  private final String name;
  private final SimRespConnection watcher;
  private final List<Reply> popped = new ArrayList<>();
  private final List<Reply> messages = new ArrayList<>();
  private final List<Reply> shardMessages = new ArrayList<>();

  WaitingClients(SimClients host, Endpoint proxy, String name) {
    this.host = host;
    this.name = name;
    new SimRespConnection(host, proxy)
        .send(List.of(command("BLPOP " + name + " 0")), popped::addAll);
    watcher = new SimRespConnection(host, proxy);
    assertThat(call(watcher, "WATCH " + name).text()).isEqualTo("OK");
    subscribe(proxy, "SUBSCRIBE", messages);
    subscribe(proxy, "SSUBSCRIBE", shardMessages);
  }

  /** A second message fails the run, because the connection does not expect it. */
  private void subscribe(Endpoint proxy, String verb, List<Reply> received) {
    SimRespConnection subscriber = new SimRespConnection(host, proxy);
    assertThat(call(subscriber, verb + " " + name).items()).hasSize(3);
    subscriber.expect(1, received::addAll);
  }

  /** Writes and publishes through another connection. The key does not exist afterwards. */
  void check(SimRespConnection writer) {
    checkWakes(writer, "PUBLISH", messages);
    checkWakes(writer, "SPUBLISH", shardMessages);
    checkWakes(writer, "RPUSH", popped);
    call(writer, "DEL " + name);
    call(watcher, "MULTI");
    call(watcher, "LLEN " + name);
    assertThat(call(watcher, "EXEC"))
        .as("EXEC after a write to the watched key %s", name)
        .isInstanceOfAny(Reply.Nil.class, Reply.Failure.class);
  }

  private void checkWakes(SimRespConnection writer, String verb, List<Reply> received) {
    String line = verb + " " + name + " last";
    assertThat(call(writer, line)).as(line).isInstanceOf(Reply.Number.class);
    host.scheduler().runUntil(() -> !received.isEmpty(), TIMEOUT_MS);
    assertThat(received).as("the replies of the client that waits for %s", line).hasSize(1);
    if (received.getFirst() instanceof Reply.Failure failure) {
      assertThat(failure.code())
          .as("%s before %s", failure, line)
          .isIn("UNKNOWN", "UNBLOCKED", "MASTERDOWN", "TRYAGAIN");
    } else {
      assertThat(SimRespConnection.texts(received.getFirst())).as(line).endsWith(name, "last");
    }
  }

  private static Reply call(SimRespConnection connection, String line) {
    return connection
        .call(List.of(command(line)), TIMEOUT_MS)
        .orElseThrow(() -> new AssertionError("no reply to " + line))
        .getFirst();
  }
}
