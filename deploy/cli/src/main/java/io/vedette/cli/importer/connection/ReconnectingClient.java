package io.vedette.cli.importer.connection;

import io.vedette.cli.client.CommandChannel;
import io.vedette.client.Connections;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * A connection for idempotent commands. It repeats a batch after a lost connection or a temporary
 * error. Strings hold one byte per char. Thread-safe.
 */
public final class ReconnectingClient implements CommandChannel, AutoCloseable {
  private static final Set<String> TEMPORARY_ERRORS =
      Set.of("UNKNOWN", "MASTERDOWN", "CLUSTERDOWN", "TRYAGAIN", "LOADING", "BUSY");

  /** Ends the search for databases on a server that accepts any index in SELECT. */
  private static final int MAX_PROBED_DATABASES = 1_024;

  private final ImportEndpoint endpoint;
  private final int retryTimeoutMs;
  private volatile RespClient client;
  private volatile boolean isClosed;
  private int selected;

  public ReconnectingClient(ImportEndpoint endpoint) {
    this(endpoint, RetryTimer.DEFAULT_TIMEOUT_MS);
  }

  /** Connects on first use. */
  public ReconnectingClient(ImportEndpoint endpoint, int retryTimeoutMs) {
    this.endpoint = endpoint;
    this.retryTimeoutMs = retryTimeoutMs;
  }

  /** Connects now and without retries, so that a wrong address or password is reported at once. */
  public static ReconnectingClient connect(ImportEndpoint endpoint) {
    return connect(endpoint, RetryTimer.DEFAULT_TIMEOUT_MS);
  }

  /** Connects now, and limits the time for which later commands are retried. */
  public static ReconnectingClient connect(ImportEndpoint endpoint, int retryTimeoutMs) {
    ReconnectingClient connected = new ReconnectingClient(endpoint, retryTimeoutMs);
    try {
      connected.client = endpoint.connect();
    } catch (IOException e) {
      throw new ClusterException(endpoint.describeFailure(e), e);
    }
    return connected;
  }

  public static boolean isTemporaryError(Reply reply) {
    return reply instanceof Reply.Failure failure && TEMPORARY_ERRORS.contains(failure.code());
  }

  public ImportEndpoint endpoint() {
    return endpoint;
  }

  /** If the server rejects the database, its error is the reply to every command. */
  @Override
  public synchronized List<Reply> ask(int database, List<List<String>> commands) {
    RetryTimer retries = new RetryTimer(retryTimeoutMs);
    while (!isClosed) {
      try {
        List<Reply> replies = exchange(database, commands);
        Optional<Reply> error =
            replies.stream().filter(ReconnectingClient::isTemporaryError).findFirst();
        if (error.isEmpty()) {
          return replies;
        }
        retries.backOff(endpoint + " replied " + error.get().text());
      } catch (IOException e) {
        Connections.closeQuietly(client);
        client = null;
        retries.backOff(endpoint.describeFailure(e));
      }
    }
    throw new ClusterException("the connection to " + endpoint + " is closed");
  }

  private List<Reply> exchange(int database, List<List<String>> commands) throws IOException {
    if (client == null) {
      client = endpoint.connect();
      selected = 0;
    }
    if (database != selected) {
      if (client.call("SELECT", Integer.toString(database)) instanceof Reply.Failure failure) {
        return Collections.nCopies(commands.size(), failure);
      }
      selected = database;
    }
    return client.callAll(commands);
  }

  /** Executes one command in database 0; the reply may be an error. */
  public Reply call(String... command) {
    return ask(0, List.of(List.of(command))).getFirst();
  }

  /** Executes one command in database 0, and throws if the reply is an error. */
  public Reply require(String... command) {
    Reply reply = call(command);
    if (reply instanceof Reply.Failure(String message)) {
      throw new ClusterException(
          endpoint + " rejected " + String.join(" ", command) + ": " + message);
    }
    return reply;
  }

  /** Returns the fields of a section of INFO. */
  public Map<String, String> info(String section) {
    Map<String, String> fields = require("INFO", section).infoFields();
    // A proxy waits for slow shards only if the keyspace is requested.
    return fields.containsKey("missing_shards")
        ? require("INFO", section, "keyspace").infoFields()
        : fields;
  }

  /** Returns the number of keys in each database that is not empty. */
  public Map<Integer, Long> keyCounts() {
    Map<Integer, Long> counts = new TreeMap<>();
    call("INFO", "keyspace")
        .infoFields()
        .forEach((name, text) -> {
          if (name.matches("db\\d+") && text.startsWith("keys=")) {
            String count = text.substring("keys=".length()).split(",", 2)[0];
            counts.put(Integer.parseInt(name.substring(2)), Long.parseLong(count));
          }
        });
    if (counts.isEmpty()) {
      // Some managed services and proxies omit the section, so this does not mean "no keys".
      Reply size = require("DBSIZE");
      for (int i = 0; i < MAX_PROBED_DATABASES && size instanceof Reply.Number(long keys); i++) {
        if (keys > 0) {
          counts.put(i, keys);
        }
        size = ask(i + 1, List.of(List.of("DBSIZE"))).getFirst();
      }
    }
    return counts;
  }

  public long keyCount() {
    return keyCounts().values().stream().mapToLong(Long::longValue).sum();
  }

  /** Returns the offset at which a master's replication stream ends. */
  public long replicationOffset() {
    String offset = info("replication").get("master_repl_offset");
    if (offset == null) {
      throw new ClusterException(endpoint + " reports no replication offset; use --scan");
    }
    return Long.parseLong(offset);
  }

  @Override
  public void close() {
    isClosed = true;
    Connections.closeQuietly(client);
  }
}
