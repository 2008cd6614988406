package io.vedette.cli.client;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Connections;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import java.io.Closeable;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * A {@link CommandChannel} that pipelines commands over one connection to a proxy or server.
 * Strings hold one byte per char.
 */
public final class DatabaseClient implements CommandChannel, Closeable {
  private static final int TIMEOUT_MS = 30_000;
  private static final Pattern SHARD_LINE =
      Pattern.compile("(?m)^([^:\\s]+):slots=.*,master=(\\S+)");

  private final Address at;
  private final RespClient client;
  private int selected;

  private DatabaseClient(Address at, RespClient client) {
    this.at = at;
    this.client = client;
  }

  /** Connects to a proxy or a server. */
  public static DatabaseClient connect(Address at, ClientAccess access) {
    try {
      return new DatabaseClient(
          at, RespClient.connect(at, TIMEOUT_MS, access).withBytes().readFromMasters());
    } catch (IOException e) {
      throw failed(at, e);
    }
  }

  /** Returns the masters behind a proxy by their shards; none for a server. */
  public Map<String, Address> masters() {
    return SHARD_LINE
        .matcher(ask(0, List.of(List.of("INFO", "replication"))).getFirst().text())
        .results()
        .collect(Collectors.toMap(line -> line.group(1), line -> Address.parse(line.group(2))));
  }

  @Override
  public List<Reply> ask(int database, List<List<String>> commands) {
    try {
      if (database != selected) {
        client.require("SELECT", Integer.toString(database));
        selected = database;
      }
      return client.callAll(commands);
    } catch (IOException e) {
      throw failed(at, e);
    }
  }

  private static ClusterException failed(Address at, IOException e) {
    return new ClusterException("connection to " + at + " failed: " + e.getMessage(), e);
  }

  @Override
  public void close() {
    Connections.closeQuietly(client);
  }
}
