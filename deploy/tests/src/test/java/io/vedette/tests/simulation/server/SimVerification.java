package io.vedette.tests.simulation.server;

import io.vedette.client.Reply;
import io.vedette.protocol.topology.Shard;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.SimProcess;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Does in a simulated cluster what {@code vedette verify} does. */
public record SimVerification(SimCluster cluster, SimProcess client) {
  private static final long TIMEOUT_MS = 60_000;
  private static final long POLL_MS = 100;

  /** Returns the first shard's result that is not {@code ok}; empty if all are. */
  public Optional<String> findFault() {
    for (Shard shard : cluster.topology().shards()) {
      Map<String, Reply> result = shard.slots().isEmpty() ? null : verify(shard.name());
      if (result != null && !result.get("outcome").is("ok")) {
        return Optional.of(result.toString());
      }
    }
    return Optional.empty();
  }

  /** Returns the result's fields. Tries again while the copies cannot be compared. */
  Map<String, Reply> verify(String shard) {
    long endMs = client.scheduler().nowMs() + TIMEOUT_MS;
    Map<String, Reply> result;
    do {
      start(shard);
      result = awaitResult(shard);
    } while (result.get("outcome").is("incomplete") && client.scheduler().nowMs() < endMs);
    return result;
  }

  void start(String shard) {
    send(shard, "START");
  }

  Map<String, Reply> awaitResult(String shard) {
    long endMs = client.scheduler().nowMs() + TIMEOUT_MS;
    Reply reply;
    do {
      client.scheduler().runFor(POLL_MS);
      reply = send(shard, "RESULT");
    } while (reply instanceof Reply.Text && client.scheduler().nowMs() < endMs);
    if (reply instanceof Reply.Text) {
      throw new AssertionError("the verification does not end: " + reply.text());
    }
    return reply.isError()
        ? Map.of("outcome", new Reply.Text("incomplete"), "summary", reply)
        : reply.fields();
  }

  private Reply send(String shard, String action) {
    SimRespConnection connection =
        new SimRespConnection(
            client, cluster.topology().shard(shard).orElseThrow().masterCopy().endpoint());
    Optional<List<Reply>> replies =
        connection.call(List.of(List.of("VEDETTE", "VERIFY", action)), TIMEOUT_MS);
    connection.close();
    return replies.map(List::getFirst).orElse(new Reply.Failure("ERR no reply"));
  }
}
