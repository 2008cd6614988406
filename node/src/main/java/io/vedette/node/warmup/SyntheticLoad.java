package io.vedette.node.warmup;

import io.vedette.node.warmup.SyntheticCommands.Request;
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

  /** One in this many choices takes the less common alternative. */
  private static final int RARE = 16;

  private static final int MAX_USUAL_COUNT = 3;

  private final RandomGenerator random = new SplittableRandom(0);
  private final SyntheticCommands mix = new SyntheticCommands(random);
  private final List<ScratchClient> clients = new ArrayList<>();
  private final ScratchClient subscriber = new ScratchClient();
  private final ScratchUpstream upstream = new ScratchUpstream();
  private final int port;
  private final String password;
  private final boolean isBehindProxy;
  private boolean usesUpstream;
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
    if (rounds == 0) {
      prepare();
    }
    for (int i = 0; i < count; i++, rounds++) {
      usesUpstream = isBehindProxy && !nextIsRare();
      switch (random.nextInt(2 * RARE)) {
        case 0, 1 -> connectClient();
        case 2 -> passListElement();
        case 3 -> passStreamEntry();
        case 4 -> publish();
        case 5 -> runWatchedTransaction();
        default -> sendMix();
      }
      awaitReplies();
    }
  }

  private void prepare() throws IOException {
    if (isBehindProxy) {
      upstream.connect(port, password);
    }
    while (clients.size() < CLIENTS) {
      connectClient();
    }
    subscriber.connect(port, password);
    subscriber.call("XGROUP", "CREATE", "jobs", "workers", "$", "MKSTREAM");
    subscriber.call("SUBSCRIBE", StubMaster.CHANNEL);
    subscriber.call("PSUBSCRIBE", StubMaster.PATTERN);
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

  private void passListElement() throws IOException {
    send(clients.getFirst(), Request.Kind.BLOCKING, "brpop queue:high queue:low 60");
    send(clients.getLast(), Request.Kind.WRITE, "lpush queue:low *300");
  }

  private void passStreamEntry() throws IOException {
    String id = rounds + "-1";
    send(
        clients.getFirst(),
        Request.Kind.BLOCKING,
        "xreadgroup GROUP workers first COUNT 10 BLOCK 0 STREAMS jobs >");
    send(
        clients.getLast(),
        Request.Kind.WRITE,
        "xadd jobs MAXLEN ~ 100 " + id + " attempt 1 body *200");
    awaitReplies();
    send(clients.getFirst(), Request.Kind.WRITE, "xack jobs workers " + id);
  }

  private void publish() throws IOException {
    String channel =
        random.nextBoolean() ? StubMaster.CHANNEL : StubMaster.PATTERN.replace('*', '1');
    send(clients.getFirst(), Request.Kind.WRITE, "publish " + channel + " *100");
    awaitReplies();
    subscriber.awaitMessage();
  }

  private void runWatchedTransaction() throws IOException {
    send(clients.getFirst(), Request.Kind.READ, "watch account | hget account balance");
    awaitReplies();
    send(clients.getFirst(), Request.Kind.WRITE, "multi | hincrby account balance -1 | exec");
  }

  private void sendMix() throws IOException {
    // A proxy sends one batch for several clients.
    for (int senders = usesUpstream && !nextIsRare() ? 1 : nextCount(); senders > 0; senders--) {
      List<Request> batch = new ArrayList<>();
      for (int depth = usesUpstream || nextIsRare() ? nextCount() : 1; depth > 0; depth--) {
        batch.add(mix.next());
      }
      send(clients.get(random.nextInt(CLIENTS)), batch);
    }
  }

  private void send(ScratchClient client, Request.Kind kind, String commands) throws IOException {
    send(client, List.of(Request.parse(kind, commands)));
  }

  private void send(ScratchClient client, List<Request> batch) throws IOException {
    if (usesUpstream) {
      upstream.send(batch);
      return;
    }
    for (Request request : batch) {
      client.add(request.bytes(), request.commands());
    }
    client.flush();
  }

  private void awaitReplies() throws IOException {
    upstream.awaitReplies();
    for (ScratchClient client : clients) {
      client.awaitReplies();
    }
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
    subscriber.close();
    for (ScratchClient client : clients) {
      client.close();
    }
  }
}
