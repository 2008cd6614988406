package io.vedette.node.engine.socket;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.channel.embedded.EmbeddedChannel;
import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.offheap.PagedBytes;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.Refusals;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryKind;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.store.command.Session;
import io.vedette.testkit.Seeds;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Runs real connections and a shard against small budgets, with clients that upload, download and
 * subscribe. Some write before they read, some are slow, and some stop or disconnect at a random
 * time.
 */
class ClientMemorySimTest {
  private static final int PIECE_BYTES = 32 * 1024;
  private static final int MAX_VALUE_BYTES = 1 << 20;
  private static final int STEP_MS = 25;
  private static final List<MemoryKind> BUFFERS =
      List.of(MemoryKind.INPUT, MemoryKind.READ_AHEAD, MemoryKind.REPLIES, MemoryKind.MESSAGES);

  private final MemoryBudgets budgets =
      new MemoryBudgets(new HeapCapacity(40L << 20), 18L << 20, false);
  private final MemoryLedger ledger = new MemoryLedger(budgets);
  private final ShardRig rig = new ShardRig(DebugAccess.NO);
  private final Queue<ShardMessage> inbox = new ArrayDeque<>();
  private final PortContext port = new PortContext(new PortSettings(ledger));
  private final List<Client> clients = new ArrayList<>();

  ClientMemorySimTest() {
    rig.policy.protectedMode = false;
    rig.policy.maxClients = 100;
  }

  static long[] pipelineSeeds() {
    return Seeds.range(6);
  }

  static long[] seeds() {
    return Seeds.range(20);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void activeClientsAreServedWithinTheBudgets(long seed) {
    Random random = new Random(seed);
    String stored = "s".repeat(random.nextInt(200_000, MAX_VALUE_BYTES));
    run(new Client().send(":1\r\n", "HSET", "stored", "f", stored));
    for (int i = 0; i < 24; i++) {
      Client client = new Client();
      for (int j = random.nextInt(3); j >= 0; j--) {
        String value = "v".repeat(random.nextInt(MAX_VALUE_BYTES));
        switch (random.nextInt(4)) {
          case 0 -> client.send("+OK\r\n", "SET", "k", value);
          case 1 -> client.send("+OK\r\n", "HMSET", "h", "f", value);
          case 2 ->
              client
                  .send("+OK\r\n", "MULTI")
                  .send("+QUEUED\r\n", "SET", "k", value)
                  .send("*1\r\n+OK\r\n", "EXEC");
          default ->
              client.send("$" + stored.length() + "\r\n" + stored + "\r\n", "HGET", "stored", "f");
        }
      }
      client.activeSteps = random.nextInt(4) == 0 ? random.nextInt(40) : Integer.MAX_VALUE;
      client.disconnects = random.nextBoolean();
    }
    for (Client client : List.copyOf(clients)) {
      if (client.activeSteps > 1_000) {
        run(client);
      }
    }
  }

  @ParameterizedTest
  @MethodSource("pipelineSeeds")
  void slowClientsAndThoseThatWriteBeforeTheyReadAllFinish(long seed) {
    Random random = new Random(seed);
    Client bystander = new Client();
    for (int i = 0; i < 10; i++) {
      Client client = new Client();
      client.writesFirst = random.nextInt(4) > 0;
      client.readInterval = random.nextInt(4) == 0 ? random.nextInt(2, 20) : 1;
      client.writeInterval = random.nextInt(4) == 0 ? random.nextInt(2, 20) : 1;
      String value =
          "v"
              .repeat(
                  random.nextBoolean()
                      ? random.nextInt(2_000, 60_000)
                      : random.nextInt(60_000, 600_000));
      int pipelineBytes =
          random.nextInt(6 << 20) / Math.max(client.readInterval, client.writeInterval);
      while (client.unsent.readableBytes() <= pipelineBytes) {
        client.setAndGet("k" + i, value);
      }
    }
    for (int i = 0; i < 10_000 && !clients.stream().allMatch(Client::isFinished); i++) {
      bystander.send(":0\r\n", "EXISTS", "missing");
      step();
      assertThat(bystander.isFinished()).isTrue();
    }
    assertThat(clients).as("%s", ledger).allMatch(Client::isFinished);
    clients.forEach(this::run);
  }

  @ParameterizedTest
  @CsvSource({"true, 99, true", "true, 130, false", "false, 150, true"})
  void onlyAClientThatDoesNotReadIsClosedAboveThePipelineLimit(
      boolean writesFirst, int percent, boolean finishes) {
    Client client = new Client();
    client.writesFirst = writesFirst;
    client.readInterval = 30;
    while (client.unsent.readableBytes() < budgets.pipelineBytes() * percent / 100) {
      client.setAndGet("k", "v".repeat(10_000));
    }
    for (int i = 0; i < 30_000 && client.isOpen() && !client.isFinished(); i++) {
      step();
    }
    assertThat(client.isOpen()).isEqualTo(client.isFinished()).isEqualTo(finishes);
  }

  @ParameterizedTest
  @CsvSource({"1, 200000, 400000", "100, 2000, 2500000", "4, 200000, 500000"})
  void aBroadcastIsHeldOnce(int messages, int bytes, long maxBytes) {
    for (int i = 0; i < 60; i++) {
      run(new Client().send("*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n", "SUBSCRIBE", "c"));
    }

    for (int i = 0; i < messages; i++) {
      byte[] message =
          CommandText.of("message", "c", i + "m".repeat(i < messages - 1 ? 2_000 : bytes));
      clients.forEach(client -> client.expected.writeBytes(message));
      rig.clients
          .sessions()
          .forEach(session -> session.socket().sendLater(message, 0, message.length));
    }
    rig.clients.sessions().forEach(session -> session.socket().flush());
    assertThat(ledger.bytes(MemoryKind.MESSAGES)).isBetween(150_000L, maxBytes);

    clients.forEach(this::run);
  }

  @Test
  void aCommandThatCannotFitIsRefusedAndTheNextOneRuns() {
    run(
        new Client()
            .send(
                "-" + Refusals.OUT_OF_MEMORY.reply() + "\r\n",
                "HSET",
                "h",
                "f",
                "v".repeat(3 << 20))
            .send(":0\r\n", "EXISTS", "h"));
  }

  @Test
  void subscribersThatStopReadingAreClosedAndTheOthersGetEveryMessage() {
    for (int i = 0; i < 6; i++) {
      run(new Client().send("*3\r\n$9\r\nsubscribe\r\n$1\r\nc\r\n:1\r\n", "SUBSCRIBE", "c"));
      clients.getLast().activeSteps = i == 0 ? Integer.MAX_VALUE : 0;
    }
    ShardRig.Connection publisher = rig.connect();
    for (int i = 0; i < 400; i++) {
      String message = i + "m".repeat(20_000);
      publisher.send("PUBLISH c " + message);
      clients.getFirst().expected.writeBytes(CommandText.of("message", "c", message));
      step();
      assertThat(ledger.bytes(MemoryKind.MESSAGES)).isLessThan(budgets.outputBytes() + 200_000);
    }
    run(clients.getFirst());
    assertThat(clients.stream().filter(Client::isOpen)).hasSize(1);
  }

  @AfterEach
  void everythingIsReturned() {
    clients.forEach(Client::close);
    assertThat(BUFFERS).allMatch(kind -> ledger.bytes(kind) == 0);
  }

  private void run(Client client) {
    for (int i = 0;
        i < 4_000 && client.received.readableBytes() < client.expected.readableBytes();
        i++) {
      step();
    }
    assertThat(client.isOpen()).isTrue();
    assertThat(client.received).as("%s", ledger).isEqualTo(client.expected);
  }

  private void step() {
    long inputBytes = 0;
    long outputBytes = 0;
    for (Client client : clients) {
      client.step();
      while (!inbox.isEmpty()) {
        rig.on(inbox.remove());
      }
    }
    for (Session session : rig.clients.sessions()) {
      CommandBatch arriving = session.socket().arriving();
      PagedBytes value = arriving == null ? null : arriving.incomplete();
      inputBytes +=
          value == null
              ? 0
              : Math.max(0, value.length() - value.missing() - MemoryBudgets.SMALL_BYTES);
      long unsentBytes = Math.max(0, session.socket().outputBytes() - MemoryBudgets.SMALL_BYTES);
      if (session.subscriptions().isEmpty()) {
        outputBytes += unsentBytes;
      } else {
        assertThat(ledger.bytes(MemoryKind.MESSAGES)).isGreaterThanOrEqualTo(unsentBytes);
      }
    }
    assertThat(ledger.bytes(MemoryKind.READ_AHEAD)).isLessThan(budgets.pipelineBytes() * 5 / 4);
    assertThat(ledger.bytes(MemoryKind.INPUT))
        .isBetween(inputBytes, budgets.inputBytes() + 3L * MAX_VALUE_BYTES);
    assertThat(ledger.bytes(MemoryKind.REPLIES))
        .isBetween(outputBytes, budgets.replyBytes() + 3L * MAX_VALUE_BYTES);
  }

  /** A socket that transfers one piece in each direction per step. */
  private final class Client extends EmbeddedChannel {
    final ByteBuf unsent = Unpooled.buffer();
    final ByteBuf expected = Unpooled.buffer();
    final ByteBuf received = Unpooled.buffer();
    int activeSteps = Integer.MAX_VALUE;
    boolean disconnects;
    boolean writesFirst;
    int readInterval = 1;
    int writeInterval = 1;
    private int windowBytes;

    Client() {
      super(new ClientConnection(port, inbox::add));
      freezeTime();
      clients.add(this);
    }

    Client send(String reply, String... command) {
      unsent.writeBytes(CommandText.of(command));
      expected.writeCharSequence(reply, StandardCharsets.US_ASCII);
      return this;
    }

    void setAndGet(String key, String value) {
      send("+OK\r\n", "SET", key, value)
          .send("$" + value.length() + "\r\n" + value + "\r\n", "GET", key);
    }

    boolean isFinished() {
      return received.readableBytes() >= expected.readableBytes();
    }

    void step() {
      advanceTimeBy(STEP_MS, TimeUnit.MILLISECONDS);
      runPendingTasks();
      if (activeSteps-- <= 0 || !isOpen()) {
        if (disconnects) {
          close();
        }
        return;
      }
      boolean reads = activeSteps % readInterval == 0 && !(writesFirst && unsent.isReadable());
      windowBytes = reads ? PIECE_BYTES : 0;
      flush();
      if (config().isAutoRead() && unsent.isReadable() && activeSteps % writeInterval == 0) {
        writeInbound(unsent.readRetainedSlice(Math.min(PIECE_BYTES, unsent.readableBytes())));
      }
    }

    @Override
    protected void doWrite(ChannelOutboundBuffer buffer) {
      while (buffer.current() instanceof ByteBuf bytes
          && (windowBytes > 0 || !bytes.isReadable())) {
        int length = Math.min(windowBytes, bytes.readableBytes());
        received.writeBytes(bytes, bytes.readerIndex(), length);
        windowBytes -= length;
        buffer.removeBytes(length);
      }
    }
  }
}
