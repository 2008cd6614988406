package io.vedette.bench.load;

import io.vedette.bench.result.Latencies;
import io.vedette.client.Address;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.SelectionKey;
import java.nio.channels.Selector;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.SplittableRandom;

/**
 * Reads and writes random keys over several connections on the calling thread. The seed determines
 * the commands, so two servers can get the same load.
 */
public final class KeyLoad implements AutoCloseable {
  /** The default number of connections. */
  public static final int CONNECTIONS = 50;

  /** Value sizes are 16, 32, ... 1,024 bytes, with equal probability. */
  private static final int MIN_VALUE_BYTES = 16;

  private static final int VALUE_SIZES = 7;
  private static final int KEY_DIGITS = 12;
  private static final int COMMAND_BYTES = 64 + (MIN_VALUE_BYTES << VALUE_SIZES - 1);

  private static final byte[] GET = bytes("*2\r\n$3\r\nGET\r\n$16\r\nkey:");
  private static final byte[] SET = bytes("*3\r\n$3\r\nSET\r\n$16\r\nkey:");
  private static final byte[] LINE_END = bytes("\r\n");

  private final Selector selector = Selector.open();
  private final List<LoadConnection> connections = new ArrayList<>();
  private final byte[][] values = new byte[VALUE_SIZES][];
  private final byte[] digits = new byte[KEY_DIGITS];
  private final SplittableRandom random;
  private final int keys;
  private final int pipeline;
  private final int writesPerFiveCommands;

  /** The next key during a sequential fill; otherwise -1. */
  private int nextSequentialKey = -1;

  /**
   * @param clients the number of connections
   * @param pipeline the pipeline depth
   * @param writesPerFiveCommands the number of SETs per five commands; the rest are GETs
   */
  public KeyLoad(
      Address at, int clients, int keys, int pipeline, int writesPerFiveCommands, long seed)
      throws IOException {
    this.keys = keys;
    this.pipeline = pipeline;
    this.writesPerFiveCommands = writesPerFiveCommands;
    this.random = new SplittableRandom(seed);
    for (int i = 0; i < VALUE_SIZES; i++) {
      int length = MIN_VALUE_BYTES << i;
      values[i] = bytes("$" + length + "\r\n" + "v".repeat(length) + "\r\n");
    }
    for (int i = 0; i < clients; i++) {
      connections.add(new LoadConnection(at, selector, pipeline * COMMAND_BYTES));
    }
  }

  private static byte[] bytes(String text) {
    return text.getBytes(StandardCharsets.US_ASCII);
  }

  /** Writes every key once. */
  public static void fill(Address at, int keys) throws IOException {
    try (KeyLoad load = new KeyLoad(at, CONNECTIONS, keys, 64, 5, 1)) {
      load.nextSequentialKey = 0;
      load.run(keys);
    }
  }

  /** Runs a closed-loop load: a connection sends a batch when its previous one is answered. */
  public void run(int commands) throws IOException {
    int toSend = commands;
    int inFlight = 0;
    for (LoadConnection connection : connections) {
      int group = Math.min(pipeline, toSend);
      if (group > 0) {
        send(connection, group, 0);
        toSend -= group;
        inFlight++;
      }
    }
    while (inFlight > 0) {
      selector.select();
      for (SelectionKey ready : selector.selectedKeys()) {
        LoadConnection connection = (LoadConnection) ready.attachment();
        if (connection.proceed()) {
          int group = Math.min(pipeline, toSend);
          if (group > 0) {
            send(connection, group, 0);
            toSend -= group;
          } else {
            inFlight--;
          }
        }
      }
      selector.selectedKeys().clear();
    }
  }

  /**
   * Sends commands at a fixed rate. Latency counts from the scheduled send time, which avoids
   * coordinated omission.
   */
  public Latencies runPaced(int commands, double commandsPerSecond) throws IOException {
    Latencies latencies = new Latencies();
    double groupNanos = 1e9 * pipeline / commandsPerSecond;
    long startedNanos = System.nanoTime();
    int groups = commands / pipeline;
    int sent = 0;
    int answered = 0;
    while (answered < groups) {
      long dueNanos = startedNanos + (long) (sent * groupNanos);
      LoadConnection next = connections.get(sent % connections.size());
      if (sent < groups && next.isIdle() && System.nanoTime() - dueNanos >= 0) {
        send(next, pipeline, dueNanos);
        sent++;
      }
      if (selector.selectNow() > 0) {
        for (SelectionKey ready : selector.selectedKeys()) {
          LoadConnection connection = (LoadConnection) ready.attachment();
          if (connection.proceed()) {
            latencies.add(System.nanoTime() - connection.dueNanos());
            answered++;
          }
        }
        selector.selectedKeys().clear();
      }
    }
    return latencies;
  }

  private void send(LoadConnection connection, int commands, long dueNanos) throws IOException {
    ByteBuffer out = connection.output();
    for (int i = 0; i < commands; i++) {
      boolean writes = random.nextInt(5) < writesPerFiveCommands;
      out.put(writes ? SET : GET);
      putKey(out, nextSequentialKey < 0 ? random.nextInt(keys) : nextSequentialKey++);
      if (writes) {
        out.put(values[random.nextInt(VALUE_SIZES)]);
      }
    }
    connection.send(commands, dueNanos);
  }

  private void putKey(ByteBuffer out, int number) {
    Arrays.fill(digits, (byte) '0');
    int rest = number;
    for (int i = KEY_DIGITS - 1; rest > 0; i--) {
      digits[i] = (byte) ('0' + rest % 10);
      rest /= 10;
    }
    out.put(digits).put(LINE_END);
  }

  @Override
  public void close() throws IOException {
    for (LoadConnection connection : connections) {
      connection.close();
    }
    selector.close();
  }
}
