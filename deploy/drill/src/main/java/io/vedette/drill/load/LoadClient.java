package io.vedette.drill.load;

import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.drill.load.WriteLog.ClientError;
import io.vedette.drill.load.WriteLog.Page;
import io.vedette.protocol.resp.ErrorCode;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;

/**
 * A client thread that sends numbered writes to its shards round-robin, at a steady rate and one at
 * a time. It never retries a write: after an error it reconnects and continues with the next
 * number.
 */
public final class LoadClient implements LoadThreads.Client {

  private static final String WAIT_TIMEOUT_MS = "500";

  /**
   * Each attempt asks a sentinel, which needs its CPU for the election. {@link #reconnect} ends the
   * pause.
   */
  private static final long RECONNECT_PAUSE_MS = 50;

  private final String name;
  private final List<Integer> shards;
  private final ShardKeys keys;
  private final ConfirmationMode confirming;
  private final Page page;
  private final LazyConnection connection;
  private final Semaphore reconnectRequests = new Semaphore(0);
  private int number;

  /** When the last acknowledged write to the first shard was sent. */
  private volatile long acknowledgedStartNanos = System.nanoTime();

  /**
   * @param shards the shards to write to, round-robin
   */
  public LoadClient(
      String name,
      ClientRoute route,
      ClientAccess access,
      List<Integer> shards,
      ShardKeys keys,
      ConfirmationMode confirming,
      Page page) {
    this.name = name;
    this.connection =
        new LazyConnection(
            () -> RespClient.connect(route.find(), LazyConnection.LOAD_TIMEOUT_MS, access),
            e -> noteFailure("closing: ", e));
    this.shards = List.copyOf(shards);
    this.keys = keys;

    this.confirming = confirming;
    this.page = page;
  }

  /** Drops the connection, as a client does after a failover event. Thread-safe. */
  public void reconnect() {
    connection.close();
    reconnectRequests.release();
  }

  /** Whether its first shard has acknowledged a write that was sent after the time. Thread-safe. */
  public boolean hasWrittenSince(long nanos) {
    return acknowledgedStartNanos - nanos >= 0;
  }

  @Override
  public void finish() {
    connection.close();
  }

  @Override
  public boolean step() throws InterruptedException {
    try {
      write(connection.get());
    } catch (IOException e) {
      noteFailure("connecting: ", e);
      reconnectRequests.tryAcquire(RECONNECT_PAUSE_MS, TimeUnit.MILLISECONDS);
    }
    return true;
  }

  private void noteFailure(String action, IOException cause) {
    page.errors.add(new ClientError(System.nanoTime(), false, action + kindOf(cause)));
  }

  private void write(RespClient client) {
    int shard = shards.get(number % shards.size());
    String token = name + "." + number + ";";
    Write write = new Write(shard, keys.key(shard, name + "." + number), token, System.nanoTime());
    page.writes.add(write);
    number++;
    boolean reading = false;
    try {
      recordReply(write, client.call("APPEND", write.key, token));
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
      connection.close();
    }
  }

  private void recordReply(Write write, Reply reply) {
    write.answered(reply, System.nanoTime());
    if (write.acknowledged() && write.shard == shards.getFirst()) {
      acknowledgedStartNanos = write.startNanos;
    }
    note(reply, false);
    if (reply.is(ErrorCode.READONLY) || reply.is(ErrorCode.READONLY_SITE)) {
      connection.close();
    }
  }

  private void note(Reply reply, boolean ofRead) {
    if (reply instanceof Reply.Failure(String message)) {
      page.errors.add(new ClientError(System.nanoTime(), ofRead, message));
    }
  }

  private static String kindOf(IOException e) {
    if (e instanceof SocketTimeoutException) {
      return "no reply within " + LazyConnection.LOAD_TIMEOUT_MS / 1000 + " s";
    }
    return String.valueOf(e.getMessage());
  }
}
