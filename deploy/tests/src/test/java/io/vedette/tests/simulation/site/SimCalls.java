package io.vedette.tests.simulation.site;

import io.vedette.backup.archive.catalog.StreamPosition;
import io.vedette.client.Reply;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.tests.simulation.workload.SimRespConnection;
import io.vedette.tests.simulation.world.SimProcess;
import io.vedette.tests.simulation.world.SimSocket;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Blocking calls for code that runs outside the scheduler. The simulation advances while they wait.
 */
final class SimCalls {
  private static final int TIMEOUT_MS = 1_000;
  private static final Pattern SNAPSHOT_HEADER =
      Pattern.compile("(?s).*?FULLRESYNC (\\w+) (\\d+)\r\n\n*\\$(\\d+)\r\n");

  /** An RDB file and its position in the stream. */
  record Snapshot(StreamPosition position, byte[] rdb) {}

  private final SimProcess caller;
  private final Map<Endpoint, SimRespConnection> connections = new LinkedHashMap<>();

  SimCalls(SimProcess caller) {
    this.caller = caller;
  }

  /** Returns the reply; a timeout or a lost connection is a {@link Reply.Failure}. */
  Reply call(Endpoint server, List<String> command) {
    return callEach(Map.of("", server), command).get("");
  }

  /** Sends a command to all servers before it waits for their replies. */
  Map<String, Reply> callEach(Map<String, Endpoint> servers, List<String> command) {
    Map<String, Reply> replies = new HashMap<>();
    servers.forEach((name, server) ->
        connection(server).send(List.of(command), all -> replies.put(name, all.getFirst())));
    caller.scheduler().runUntil(() -> replies.size() == servers.size(), TIMEOUT_MS);
    servers.forEach((name, server) -> {
      if (replies.putIfAbsent(name, new Reply.Failure("TIMEOUT no reply")) == null) {
        connections.remove(server).close();
      }
    });
    return Map.copyOf(replies);
  }

  private SimRespConnection connection(Endpoint server) {
    return connections.compute(
        server,
        (_, open) -> open == null || open.isLost() ? new SimRespConnection(caller, server) : open);
  }

  void close() {
    connections.values().forEach(SimRespConnection::close);
    connections.clear();
  }

  Snapshot fetchSnapshot(Endpoint master) throws IOException {
    StringBuilder input = new StringBuilder();
    SimSocket socket =
        caller
            .network()
            .connect(
                caller,
                master,
                new SimSocket.Handler() {
                  @Override
                  public void onBytes(byte[] bytes) {
                    input.append(new String(bytes, StandardCharsets.ISO_8859_1));
                  }

                  @Override
                  public void onEnd(SimSocket.End end) {
                    // An incomplete snapshot times out.
                  }
                });
    socket.send(CommandText.of("REPLCONF", "rdb-only", "1"));
    socket.send(CommandText.of("PSYNC", "?", "-1"));
    Matcher header = SNAPSHOT_HEADER.matcher(input);
    boolean isComplete =
        caller
            .scheduler()
            .runUntil(
                () ->
                    header.reset().lookingAt()
                        && input.length() - header.end() >= Integer.parseInt(header.group(3)),
                TIMEOUT_MS);
    socket.close();
    if (!isComplete) {
      throw new IOException(master + " sent no snapshot");
    }
    return new Snapshot(
        new StreamPosition(header.group(1), Long.parseLong(header.group(2))),
        input.substring(header.end()).getBytes(StandardCharsets.ISO_8859_1));
  }
}
