package io.vedette.cli.importer;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.client.Address;
import io.vedette.cluster.client.ClientAccess;
import io.vedette.cluster.client.Reply;
import io.vedette.cluster.client.RespClient;
import io.vedette.protocol.resp.ReplyBuffer;
import java.io.Closeable;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.Semaphore;

/**
 * A pipelined connection to the target. The first error is fatal: later commands may already have
 * been executed, so retrying is unsafe. Not thread-safe.
 */
final class TargetPipeline implements CommandSink, Closeable {
  private static final int MAX_DUE_BYTES = 1 << 20;

  /** Commands leave, and are handed to the thread that reads answers, in batches of this size. */
  private static final int BATCH_BYTES = 64 * 1024;

  /** Longer than a failover takes, for which the proxy has commands wait. */
  private static final int TIMEOUT_MS = 60_000;

  private static final int LONGEST_SHOWN_KEY = 100;

  private record Due(List<byte[][]> commands, int bytes) {}

  private final Address database;
  private final RespClient client;
  private final Semaphore room = new Semaphore(MAX_DUE_BYTES);
  private final BlockingQueue<Due> due = new LinkedBlockingQueue<>();
  private final Thread reader;
  private final ReplyBuffer text = new ReplyBuffer();
  private List<byte[][]> unsent = new ArrayList<>();
  private volatile ClusterException failure;

  TargetPipeline(Address database, ClientAccess access) throws IOException {
    this.database = database;
    this.client = RespClient.connect(database, TIMEOUT_MS, access);
    this.reader = Thread.ofPlatform().daemon().name("answers").start(this::read);
  }

  @Override
  public void send(byte[]... words) {
    text.array(words.length);
    for (byte[] word : words) {
      text.bulk(word);
    }
    unsent.add(words);
    if (text.size() >= BATCH_BYTES) {
      flush();
    }
  }

  @Override
  public void flush() {
    check();
    if (unsent.isEmpty()) {
      return;
    }
    int bytes = Math.min(MAX_DUE_BYTES, text.size());
    try {
      room.acquire(bytes);
      check();
      due.add(new Due(unsent, bytes));
      client.send(text.bytes(), text.size());
      client.flush();
    } catch (IOException e) {
      throw lost(e);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
    unsent = new ArrayList<>();
    text.clear();
  }

  /** Returns when everything was executed. */
  void drain() {
    flush();
    try {
      room.acquire(MAX_DUE_BYTES);
    } catch (InterruptedException e) {
      throw interrupted(e);
    }
    room.release(MAX_DUE_BYTES);
    check();
  }

  private void read() {
    try {
      while (true) {
        Due next = due.take();
        for (byte[][] words : next.commands) {
          refuse(client.read(), words);
        }
        room.release(next.bytes);
      }
    } catch (IOException e) {
      fail(lost(e));
    } catch (ClusterException e) {
      fail(e);
    } catch (InterruptedException _) {
      Thread.currentThread().interrupt();
    }
  }

  private static void refuse(Reply reply, byte[][] of) {
    if (reply instanceof Reply.Failure(String message)) {
      throw new ClusterException(
          "the target rejected "
              + text(of[0])
              + " for '"
              + (of.length > 1 ? text(of[1]) : "")
              + "': "
              + message);
    }
    // What a transaction answered.
    for (Reply item : reply.items()) {
      refuse(item, of);
    }
  }

  private static String text(byte[] word) {
    return new String(word, 0, Math.min(word.length, LONGEST_SHOWN_KEY), StandardCharsets.UTF_8);
  }

  private void fail(ClusterException reason) {
    failure = reason;
    // Wake any sender blocked by backpressure; it checks for a failure before it continues.
    room.release(MAX_DUE_BYTES);
  }

  private void check() {
    if (failure != null) {
      throw failure;
    }
  }

  private ClusterException lost(IOException e) {
    return failure != null
        ? failure
        : new ClusterException(
            "connection to the target at " + database + " failed: " + e.getMessage(), e);
  }

  private static ClusterException interrupted(InterruptedException e) {
    Thread.currentThread().interrupt();
    return new ClusterException("interrupted", e);
  }

  @Override
  public void close() throws IOException {
    reader.interrupt();
    client.close();
  }
}
