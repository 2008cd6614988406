package io.vedette.tests.process.persistence;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Runs transactions on its own thread. Each increments a shared and a per-writer counter, and sets
 * a key named after the latter. The shared counter gives the global transaction order.
 */
final class CountingWriter {
  private static final String PAYLOAD = "p".repeat(300);

  /**
   * An acknowledged transaction.
   *
   * @param place its position among all transactions
   * @param number its position among this writer's
   */
  record Acknowledged(long place, long number, long atNanos) {}

  private final String name;
  private final RespClient client;
  private final AtomicInteger count;
  private final List<Acknowledged> acknowledged = Collections.synchronizedList(new ArrayList<>());
  private final Thread thread;

  private CountingWriter(String name, RespClient client, AtomicInteger count) {
    this.name = name;
    this.client = client;
    this.count = count;
    this.thread = new Thread(this::run, name);
  }

  /**
   * @param count incremented for every acknowledgment
   */
  static CountingWriter start(String name, Address at, AtomicInteger count) throws IOException {
    CountingWriter writer = new CountingWriter(name, RespClient.connect(at, TIMEOUT_MS), count);
    writer.thread.start();
    return writer;
  }

  String name() {
    return name;
  }

  /** Waits until the writer's connection is closed. */
  void awaitEnd() throws InterruptedException, IOException {
    thread.join(TIMEOUT_MS);
    client.close();
    assertThat(thread.isAlive()).as("%s still writes", name).isFalse();
  }

  List<Acknowledged> acknowledged() {
    return acknowledged;
  }

  /** Returns the key that a writer's transaction with this number sets. */
  static String key(String writer, long number) {
    return "of:" + writer + ":" + number;
  }

  private long next() throws IOException {
    Reply own = client.call("GET", "own:" + name);
    while (own instanceof Reply.Failure) {
      own = client.call("GET", "own:" + name);
    }
    return Long.parseLong("0" + own.text()) + 1;
  }

  private void run() {
    try {
      long number = next();
      while (true) {
        client.send("MULTI");
        client.send("INCR", "all");
        client.send("INCR", "own:" + name);
        client.send("SET", key(name, number), number + PAYLOAD);
        client.send("EXEC");
        client.flush();
        for (int i = 0; i < 4; i++) {
          client.read();
        }
        List<Reply> replies = client.read().items();
        if (replies.size() == 3) {
          long place = ((Reply.Number) replies.getFirst()).value();
          acknowledged.add(new Acknowledged(place, number, System.nanoTime()));
          number++;
          count.incrementAndGet();
        } else {
          // After a disk confirmation timeout, the transaction may still have been executed.
          number = next();
        }
      }
    } catch (IOException e) {
      // The server was killed. All acknowledgments are already recorded.
    }
  }
}
