package io.vedette.drill.load;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.drill.load.WriteLog.Page;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.locks.LockSupport;

/**
 * A client that stays connected to one server, even after a failover, and sends commands without
 * waiting for replies. A suspended master thus resumes with queued commands, possibly before it
 * learns that it has been replaced.
 */
public final class PinnedClient implements LoadThreads.Client {
  /** The maximum number of commands in flight. */
  private static final int MAX_PENDING = 10_000;

  private static final int CONNECT_MS = 5_000;
  private static final long PAUSE_NANOS = 50_000_000;

  /** How long a stopping client waits for outstanding replies. */
  private static final long DRAIN_TIMEOUT_NANOS = 2_000_000_000;

  /** A pending command: either a write or a read of a shared key. */
  private record Asked(Write write, int key, long callNanos) {}

  private final String name;
  private final LazyConnection connection;
  private final BlockingQueue<Asked> pending = new ArrayBlockingQueue<>(MAX_PENDING);
  private final int shard;
  private final ShardKeys keys;
  private final List<String> sharedKeys;
  private final boolean isConfirmed;
  private final Page page;
  private final List<RegisterClient.Operation> reads = new ArrayList<>();
  private Thread reader = Thread.ofPlatform().unstarted(() -> {});
  private int number;

  /**
   * @param shard the shard of the client's own keys
   * @param sharedKeys the keys to read; if empty, the client writes its own keys
   * @param isConfirmed whether the database acknowledges only confirmed writes
   */
  public PinnedClient(
      String name,
      Address server,
      ClientAccess access,
      int shard,
      ShardKeys keys,
      List<String> sharedKeys,
      boolean isConfirmed,
      Page page) {
    this.name = name;
    this.connection =
        new LazyConnection(() -> RespClient.connect(server, CONNECT_MS, access), _ -> {});
    this.shard = shard;
    this.keys = keys;
    this.sharedKeys = sharedKeys;
    this.isConfirmed = isConfirmed;

    this.page = page;
  }

  public boolean isWriter() {
    return sharedKeys.isEmpty();
  }

  /** Returns the reads of shared keys. Call it only after the client's thread has finished. */
  List<RegisterClient.Operation> reads() {
    return reads;
  }

  @Override
  public boolean step() throws InterruptedException {
    try {
      if (!connection.isOpen()) {
        RespClient client = connection.get();
        client.setReadTimeoutMs(0);
        reader = Thread.ofPlatform().daemon().start(() -> read(client));
      }
      if (reader.isAlive()) {
        send(connection.get());
        return true;
      }
    } catch (IOException _) {
      // The server is down or restarting.
    }
    disconnect();
    LockSupport.parkNanos(PAUSE_NANOS);
    return true;
  }

  private void disconnect() throws InterruptedException {
    connection.close();
    // The last replies must be recorded before the results are read.
    reader.join();
    pending.clear();
  }

  private void send(RespClient client) throws IOException, InterruptedException {
    if (isWriter()) {
      String token = name + "." + number + ";";
      Write write = new Write(shard, keys.key(shard, name + "." + number), token, now());
      page.writes.add(write);
      pending.put(new Asked(write, 0, write.startNanos));
      client.send("APPEND", write.key, token);
    } else {
      int key = number % sharedKeys.size();
      pending.put(new Asked(null, key, now()));
      client.send("MULTI");
      client.send("GET", sharedKeys.get(key));
      client.send("ROLE");
      client.send("EXEC");
    }
    client.flush();
    number++;
  }

  @Override
  public void finish() throws InterruptedException {
    long untilNanos = now() + DRAIN_TIMEOUT_NANOS;
    while (!pending.isEmpty() && reader.isAlive() && now() - untilNanos < 0) {
      LockSupport.parkNanos(PAUSE_NANOS);
    }
    disconnect();
  }

  /** Records each reply until the connection closes. */
  private void read(RespClient client) {
    try {
      while (true) {
        Reply first = client.read();
        Asked asked = pending.element();
        if (asked.write() != null) {
          asked.write().answered(first, now());
          asked.write().replicated = asked.write().acknowledged() && isConfirmed;
        } else {
          client.read();
          client.read();
          List<Reply> answers = client.read().items();
          page.reads++;
          if (RegisterClient.isFromMaster(answers)) {
            String value = answers.getFirst().text();
            reads.add(
                new RegisterClient.Operation(asked.key(), false, value, asked.callNanos(), now()));
          }
        }
        pending.remove();
      }
    } catch (IOException _) {
      // Unanswered commands have an unknown outcome.
    }
  }

  private static long now() {
    return System.nanoTime();
  }
}
