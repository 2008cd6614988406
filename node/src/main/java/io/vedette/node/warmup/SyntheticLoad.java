package io.vedette.node.warmup;

import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.runtime.process.WarmUpThreads;
import java.io.Closeable;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.random.RandomGenerator;

/**
 * Sends the {@link SyntheticCommands} as clients do, and as a proxy does if the target is behind
 * one.
 */
final class SyntheticLoad implements Closeable {
  private static final int CLIENTS = 16;
  private static final int ROUNDS_PER_CONNECTION = 64;

  /** One in this many choices takes the less common alternative. */
  private static final int RARE = 16;

  private static final int MAX_USUAL_COUNT = 3;

  private final RandomGenerator random = new SplittableRandom(0);
  private final SyntheticCommands mix = new SyntheticCommands(random);
  private final List<ScratchClient> clients = new ArrayList<>();
  private final ScratchClient upstream = new ScratchClient();
  private final int port;
  private final String password;
  private final boolean isBehindProxy;
  private boolean numbersWrites;
  private long lastNumber;
  private int rounds;

  SyntheticLoad(int port, String password, boolean isBehindProxy) {
    this.port = port;
    this.password = password;
    this.isBehindProxy = isBehindProxy;
  }

  int rounds() {
    return rounds;
  }

  /** Runs this many rounds. Each sends some commands and waits for their replies. */
  void run(int count) throws IOException {
    if (rounds == 0 && isBehindProxy) {
      connectUpstream();
    }
    for (int i = 0; i < count; i++, rounds++) {
      if (clients.size() < CLIENTS || rounds % ROUNDS_PER_CONNECTION == 0) {
        connectClient();
      }
      if (isBehindProxy && !nextIsRare()) {
        runProxyRound();
      } else {
        runClientRound();
      }
    }
  }

  private void connectClient() throws IOException {
    if (clients.size() == CLIENTS) {
      clients.removeFirst().close();
    }
    ScratchClient client = new ScratchClient();
    clients.add(client);
    client.connect(port, password);
    if (nextIsRare()) {
      client.call("HELLO", "3");
      client.call("CLIENT", "SETINFO", "LIB-NAME", WarmUpThreads.NAME);
    }
  }

  private void connectUpstream() throws IOException {
    upstream.connect(port, password);
    upstream.call(
        ProxyCommands.VEDETTE,
        ProxyCommands.PROXY,
        WarmUpThreads.NAME,
        ScratchTopology.SHARD,
        Long.toString(ScratchTopology.EPOCH));
    upstream.call(ProxyCommands.VEDETTE, ProxyCommands.LOCKS);
    numbersWrites = upstream.call(ProxyCommands.VEDETTE, ProxyCommands.CONFIRM);
    if (numbersWrites) {
      upstream.call(
          ProxyCommands.VEDETTE, ProxyCommands.RESUME, Long.toString(Long.MAX_VALUE / 2), "1", "0");
    }
  }

  private void runClientRound() throws IOException {
    for (int active = nextCount(); active > 0; active--) {
      ScratchClient client = clients.get(random.nextInt(clients.size()));
      for (int depth = nextIsRare() ? nextCount() : 1; depth > 0; depth--) {
        client.add(mix.fill(mix.next()));
      }
      client.flush();
    }
    for (ScratchClient client : clients) {
      client.awaitReplies();
    }
  }

  private void runProxyRound() throws IOException {
    long acknowledged = lastNumber;
    do {
      sendBatch(acknowledged);
    } while (nextIsRare());
    upstream.awaitReplies();
  }

  private void sendBatch(long acknowledged) throws IOException {
    SyntheticCommands.Template[] batch = new SyntheticCommands.Template[nextCount()];
    StringBuilder mask = new StringBuilder();
    long first = lastNumber + 1;
    for (int i = 0; i < batch.length; i++) {
      batch[i] = mix.next();
      mask.append(batch[i].isWrite() ? '1' : '0');
      lastNumber += batch[i].isWrite() ? 1 : 0;
    }
    if (numbersWrites && lastNumber >= first) {
      upstream.add(
          CommandText.of(
              ProxyCommands.VEDETTE,
              ProxyCommands.NUMBER,
              Long.toString(acknowledged),
              Long.toString(first),
              mask.toString()));
    }
    for (SyntheticCommands.Template command : batch) {
      upstream.add(mix.fill(command));
    }
    upstream.flush();
  }

  private boolean nextIsRare() {
    return random.nextInt(RARE) == 0;
  }

  private int nextCount() {
    return 1 + random.nextInt(nextIsRare() ? 2 * CLIENTS : MAX_USUAL_COUNT);
  }

  @Override
  public void close() throws IOException {
    upstream.close();
    for (ScratchClient client : clients) {
      client.close();
    }
  }
}
