package io.vedette.cli.importer.destination;

import io.vedette.cli.importer.connection.ImportEndpoint;
import io.vedette.cli.importer.connection.Latin1;
import io.vedette.cli.importer.connection.ReconnectingClient;
import io.vedette.cli.importer.connection.RetryTimer;
import io.vedette.client.Connections;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PollSleep;
import io.vedette.protocol.resp.CommandText;
import io.vedette.runtime.MonotonicClock;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A connection that sends batches of writes to the target. It never repeats a command. After a lost
 * connection it reconnects and fences the old connection, so that none of the unanswered commands
 * can run later than the caller's next batch. Not thread-safe.
 */
public final class TargetPipeline implements Closeable {
  /** Stands for the reply to a command that may or may not have been executed. */
  public static final Reply LOST = new Reply.Failure("UNKNOWN the connection was lost");

  /**
   * After this idle time, the target may have closed the connection (its timeout is 1 s or more).
   */
  private static final int MAX_UNCHECKED_IDLE_MS = 500;

  /** The wait if fencing cannot be confirmed; longer than a proxy holds commands by default. */
  private static final int UNCONFIRMED_FENCE_MS = 15_000;

  private static final byte[] SELECT = Latin1.bytes("SELECT");

  /**
   * Identifies a connection on the target.
   *
   * @param runId identifies the process; null if the target does not report it
   * @param clientId the reply to CLIENT ID, which may be an error
   */
  private record Identity(String runId, Reply clientId) {}

  private final ImportEndpoint target;
  private final ImportConfirmation confirmation;
  private final ImportConfirmation.Monitor monitor;
  private volatile RespClient client;
  private volatile boolean isClosed;
  private Identity identity;
  private boolean hasImportPolicy;
  private long lastReplyMs;

  /** Connects on first use. */
  public TargetPipeline(ImportEndpoint target, ImportConfirmation confirmation) {
    this.target = target;
    this.confirmation = confirmation;
    this.monitor = confirmation.new Monitor();
  }

  public static byte[][] select(int database) {
    return new byte[][] {SELECT, Latin1.bytes(Integer.toString(database))};
  }

  /**
   * Executes commands, which must begin with a {@link #select}.
   *
   * @return one reply per command; {@link #LOST} for those that were not answered
   */
  public List<Reply> execute(List<byte[][]> commands) {
    checkConnection();
    RespClient connection = client;
    // The target stops reading from a client that does not read its replies.
    Thread.startVirtualThread(() -> send(connection, commands));
    List<Reply> replies = new ArrayList<>(commands.size());
    try {
      for (byte[][] command : commands) {
        Reply reply = connection.read();
        if (command[0] == SELECT && reply instanceof Reply.Failure(String message)) {
          throw new ClusterException(
              target + " rejected SELECT " + Latin1.text(command[1]) + ": " + message);
        }
        replies.add(reply);
      }
    } catch (IOException e) {
      if (!isClosed) {
        target.reportLoss(e);
      }
      reconnect(identity);
      replies.addAll(Collections.nCopies(commands.size() - replies.size(), LOST));
    }
    lastReplyMs = MonotonicClock.nowMs();
    if (hasImportPolicy) {
      monitor.onReplies(replies, lastReplyMs);
    }
    return replies;
  }

  private static void send(RespClient connection, List<byte[][]> commands) {
    try {
      for (byte[][] command : commands) {
        connection.send(CommandText.ofBytes(command));
      }
      connection.flush();
    } catch (IOException _) {
      // The thread that reads the replies gets the error too.
    }
  }

  /** Pings an idle connection, which also keeps it alive, and replaces it if it is closed. */
  public void checkConnection() {
    if (client == null || hasImportPolicy && confirmation.hasFallenBack()) {
      reconnect(null);
    } else if (MonotonicClock.nowMs() - lastReplyMs > MAX_UNCHECKED_IDLE_MS) {
      try {
        client.call("PING");
      } catch (IOException _) {
        reconnect(null);
      }
      lastReplyMs = MonotonicClock.nowMs();
    }
  }

  /**
   * @param unfinished the connection that has unanswered writes, or null
   */
  private void reconnect(Identity unfinished) {
    RetryTimer retries = new RetryTimer();
    while (!isClosed) {
      Connections.closeQuietly(client);
      try {
        client = target.connect();
        handshake();
        if (unfinished != null) {
          fence(unfinished);
        }
        return;
      } catch (IOException e) {
        retries.backOff(target.describeFailure(e));
      }
    }
    throw new ClusterException("the connection to " + target + " is closed");
  }

  private void handshake() throws IOException {
    Reply info = client.call("INFO", "server");
    if (ReconnectingClient.isTemporaryError(info)) {
      // Going on without the run ID would hide a restart.
      throw new IOException(info.text());
    }
    Map<String, String> server = info.infoFields();
    String runId = server.get("run_id");
    boolean isProxy = "proxy".equals(server.get("vedette_role"));
    boolean isComparable = !isProxy && identity != null && identity.runId != null && runId != null;
    if (isComparable && !runId.equals(identity.runId)) {
      throw new ClusterException(
          target + " has restarted and may have lost the copied data; run the command again");
    }
    hasImportPolicy = isProxy && requestConfirmation();
    if (isProxy) {
      // The batches need the order of each key's writes, but none across shards.
      client.call("CLIENT", "CAPA", "UNORDERED");
    }
    identity = new Identity(runId, client.call("CLIENT", "ID"));
  }

  /** Returns whether the connection now has a stricter policy than the target's. */
  private boolean requestConfirmation() throws IOException {
    Reply current = client.call("CONFIG", "GET", "confirm-writes").fields().get("confirm-writes");
    Optional<String> policy = confirmation.policy(current == null ? "no" : current.text());
    return policy.isPresent() && client.call("CLIENT", "CONFIRM", policy.get()).is("OK");
  }

  /** Kills an earlier connection, and waits until none of its commands can run any more. */
  private void fence(Identity old) throws IOException {
    // In another process, the same ID belongs to another client.
    if (old.runId != null
        && old.runId.equals(identity.runId)
        && old.clientId instanceof Reply.Number(long id)) {
      RetryTimer retries = new RetryTimer();
      // A proxy lists a disconnected client until its commands have finished on the shards.
      while (client.call("CLIENT", "LIST", "ID", Long.toString(id))
          instanceof Reply.Text(String listed)) {
        if (listed.isEmpty()) {
          return;
        }
        Reply killed = client.call("CLIENT", "KILL", "ID", Long.toString(id));
        retries.backOff(
            target + " keeps a lost connection open; CLIENT KILL replied " + killed.text());
      }
    }
    for (int waitedMs = 0; waitedMs < UNCONFIRMED_FENCE_MS; waitedMs += MAX_UNCHECKED_IDLE_MS) {
      PollSleep.ms(MAX_UNCHECKED_IDLE_MS);
      client.call("PING");
    }
  }

  @Override
  public void close() {
    isClosed = true;
    Connections.closeQuietly(client);
  }
}
