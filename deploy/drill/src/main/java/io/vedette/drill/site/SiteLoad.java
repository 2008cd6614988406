package io.vedette.drill.site;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.PollSleep;
import io.vedette.drill.site.SiteWrites.Transaction;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Clients that write to one proxy, and try the next when it fails or refuses a write. */
final class SiteLoad implements AutoCloseable {
  private static final int CLIENTS = 4;
  private static final int TIMEOUT_MS = 15_000;
  private static final int PAUSE_MS = 20;

  private final AtomicLong lastId;
  private final SiteWrites writes;
  private final List<Address> proxies;
  private final List<Thread> threads = new ArrayList<>();
  private volatile boolean isStopped;

  /** Starts the clients. */
  SiteLoad(List<Address> proxies, SiteWrites writes, AtomicLong lastId) {
    this.proxies = proxies;
    this.writes = writes;
    this.lastId = lastId;
    for (int i = 0; i < CLIENTS; i++) {
      threads.add(Thread.ofPlatform().daemon().start(this::run));
    }
  }

  private void run() {
    for (int attempt = 0; !isStopped; attempt++) {
      try (RespClient client =
          RespClient.connect(proxies.get(attempt % proxies.size()), TIMEOUT_MS)) {
        while (!isStopped && tryWrite(client)) {
          PollSleep.ms(PAUSE_MS);
        }
      } catch (IOException _) {
        // The site is down.
      }
      PollSleep.ms(PAUSE_MS);
    }
  }

  private boolean tryWrite(RespClient client) throws IOException {
    Transaction sent =
        new Transaction(lastId.incrementAndGet(), System.nanoTime(), Transaction.UNACKNOWLEDGED);
    List<List<String>> commands = new ArrayList<>(List.of(List.of("MULTI")));
    sent.keys().forEach(key -> commands.add(List.of("RPUSH", key, sent.value())));
    commands.add(List.of("EXEC"));
    boolean isAcknowledged = false;
    try {
      isAcknowledged = client.callAll(commands).getLast() instanceof Reply.Many;
      return isAcknowledged;
    } finally {
      writes.add(
          isAcknowledged ? new Transaction(sent.id(), sent.sentNs(), System.nanoTime()) : sent);
    }
  }

  /** Returns when no write is in flight. */
  @Override
  public void close() {
    isStopped = true;
    Await.until(
        Duration.ofMillis(2L * TIMEOUT_MS), () -> threads.stream().noneMatch(Thread::isAlive));
  }
}
