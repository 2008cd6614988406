package io.vedette.drill.load;

import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.drill.load.WriteLog.ClientError;
import io.vedette.drill.load.WriteLog.Page;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

/**
 * A client thread that sends numbered writes to its shards round-robin, at a steady rate and one at
 * a time. It never retries a write: after an error it reconnects and continues with the next
 * number.
 */
public final class LoadClient implements Runnable {
  /** Longer than any failover. A timeout counts as an error. */
  private static final int READ_TIMEOUT_MS = 15_000;

  private static final String WAIT_TIMEOUT_MS = "500";
  private static final long RECONNECT_PAUSE_NANOS = 5_000_000;

  private final String name;
  private final ClientRoute route;
  private final ClientAccess access;
  private final List<Integer> shards;
  private final ShardKeys keys;
  private final long intervalNanos;
  private final ConfirmationMode confirming;
  private final Page page;
  private volatile boolean stopped;
  private volatile RespClient connection;
  private int number;

  /**
   * @param shards the shards to write to, round-robin
   * @param intervalNanos the minimum time between writes
   */
  public LoadClient(
      String name,
      ClientRoute route,
      ClientAccess access,
      List<Integer> shards,
      ShardKeys keys,
      long intervalNanos,
      ConfirmationMode confirming,
      Page page) {
    this.name = name;
    this.route = route;
    this.access = access;
    this.shards = List.copyOf(shards);
    this.keys = keys;
    this.intervalNanos = intervalNanos;
    this.confirming = confirming;
    this.page = page;
  }

  /** Stops the client after its current operation. */
  public void stop() {
    stopped = true;
  }

  /** Drops the connection, as a client does after a failover event. Thread-safe. */
  public void reconnect() {
    closeConnection();
  }

  @Override
  public void run() {
    long next = System.nanoTime();
    while (!stopped) {
      step();
      next = Math.max(next + intervalNanos, System.nanoTime() - intervalNanos);
      long left = next - System.nanoTime();
      if (left > 0) {
        LockSupport.parkNanos(left);
      }
    }
    closeConnection();
  }

  private void step() {
    RespClient client = connected();
    if (client == null) {
      LockSupport.parkNanos(RECONNECT_PAUSE_NANOS);
      return;
    }
    int shard = shards.get(number % shards.size());
    String token = name + "." + number + ";";
    Write write = new Write(shard, keys.key(shard, name + "." + number), token, System.nanoTime());
    page.writes.add(write);
    number++;
    boolean reading = false;
    try {
      finish(write, client.call("APPEND", write.key, token));
      if (confirming == ConfirmationMode.BY_DATABASE) {
        write.replicated = write.acknowledged();
      } else if (confirming == ConfirmationMode.BY_WAIT && write.acknowledged()) {
        Reply replicas = client.call("WAIT", "1", WAIT_TIMEOUT_MS);
        note(replicas, false);
        write.replicated = replicas instanceof Reply.Number(long count) && count >= 1;
      }
      if (number % 4 == 0) {
        reading = true;
        page.reads++;
        note(client.call("GET", write.key), true);
      }
    } catch (IOException e) {
      if (!write.acknowledged()) {
        write.endNanos = System.nanoTime();
      }
      page.errors.add(new ClientError(System.nanoTime(), reading, kindOf(e)));
      closeConnection();
    }
  }

  private void finish(Write write, Reply reply) {
    write.answered(reply, System.nanoTime());
    note(reply, false);
    if (reply instanceof Reply.Failure failure && failure.code().equals("READONLY")) {
      closeConnection();
    }
  }

  private void note(Reply reply, boolean ofRead) {
    if (reply instanceof Reply.Failure(String message)) {
      page.errors.add(new ClientError(System.nanoTime(), ofRead, message));
    }
  }

  /** Returns the connection, reconnecting if necessary; null if that fails. */
  private RespClient connected() {
    RespClient open = connection;
    if (open != null) {
      return open;
    }
    try {
      open = RespClient.connect(route.find(), READ_TIMEOUT_MS, access);
      connection = open;
      return open;
    } catch (IOException e) {
      page.errors.add(new ClientError(System.nanoTime(), false, "connecting: " + kindOf(e)));
      return null;
    }
  }

  private void closeConnection() {
    RespClient open = connection;
    connection = null;
    if (open != null) {
      try {
        open.close();
      } catch (IOException e) {
        page.errors.add(new ClientError(System.nanoTime(), false, "closing: " + kindOf(e)));
      }
    }
  }

  private static String kindOf(IOException e) {
    if (e instanceof SocketTimeoutException) {
      return "no reply within " + READ_TIMEOUT_MS / 1000 + " s";
    }
    return String.valueOf(e.getMessage());
  }
}
