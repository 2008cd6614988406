package io.vedette.tests.process.memory;

import io.vedette.client.Address;
import io.vedette.client.ReplyDecoder;
import io.vedette.client.RespClient;
import io.vedette.tests.process.Servers;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import java.util.function.IntFunction;

/** The rows of the capacity table. Each runs on an empty database, with a payload of any size. */
enum LargeOperation {
  // These three fill the heap, so they run before a node's memory outside the heap has grown.
  MULTI_ALL_SHARDS,
  SCRIPT,
  SCRIPT_WRITES,
  SET_AND_GET,
  HSET_VALUE,
  RPUSH_ARGUMENTS,
  LRANGE,
  MGET,
  DUMP,
  SORT,
  SUNIONSTORE,
  ZUNIONSTORE,
  MULTI,
  MULTI_SMALL_COMMANDS,
  PIPELINE,
  PUBLISH;

  private static final int ELEMENT_BYTES = 1000;
  private static final int ELEMENTS_PER_COMMAND = 50;
  private static final int SMALL_COMMAND_BYTES = 50;
  private static final int COMMANDS_PER_BATCH = 1000;
  private static final int SCRIPT_VALUE_BYTES = 100_000;
  private static final int SUBSCRIBERS = 20;
  private static final String KEY = "{a}source";
  private static final String TARGET = "{a}target";
  private static final String FILLER = incompressibleText();

  /**
   * Runs the operation.
   *
   * @throws IOException if a reply is an error or is incomplete, or if a connection is closed
   */
  void run(Address address, int bytes) throws IOException {
    int count = bytes / ELEMENT_BYTES;
    try (RespClient client = Servers.connect(address).withBytes()) {
      switch (this) {
        case SET_AND_GET -> {
          callWithValue(client, bytes, "SET", KEY);
          expect(client, bytes, "GET", KEY);
        }
        case HSET_VALUE -> callWithValue(client, bytes, "HSET", KEY, "field");
        case RPUSH_ARGUMENTS -> add(client, "RPUSH", count, count);
        case LRANGE -> {
          add(client, "RPUSH", count, ELEMENTS_PER_COMMAND);
          expect(client, bytes, "LRANGE", KEY, "0", "-1");
        }
        case MGET -> {
          callEach(client, count, i -> new String[] {"SET", "key:" + i, FILLER});
          sendHead(client, count, "MGET");
          for (int i = 0; i < count; i++) {
            sendArgument(client, "key:" + i);
          }
          expectReply(client, bytes);
        }
        case DUMP -> {
          add(client, "SADD", count, ELEMENTS_PER_COMMAND);
          expect(client, bytes, "DUMP", KEY);
        }
        case SORT -> {
          add(client, "RPUSH", count, ELEMENTS_PER_COMMAND);
          expect(client, bytes, "SORT", KEY, "ALPHA");
        }
        case SUNIONSTORE -> {
          add(client, "SADD", count, ELEMENTS_PER_COMMAND);
          expect(client, count, "SUNIONSTORE", TARGET, KEY);
        }
        case ZUNIONSTORE -> {
          add(client, "SADD", count, ELEMENTS_PER_COMMAND);
          expect(client, count, "ZUNIONSTORE", TARGET, "1", KEY);
        }
        case MULTI -> transact(client, count, "{a}", FILLER);
        case MULTI_SMALL_COMMANDS ->
            transact(client, bytes / SMALL_COMMAND_BYTES, "{a}user:", "0123456789");
        case MULTI_ALL_SHARDS -> transact(client, count, "key:", FILLER);
        case PIPELINE -> {
          for (int i = 0; i < count; i++) {
            client.send("ECHO", FILLER);
          }
          for (int i = 0; i < count; i++) {
            expectReply(client, ELEMENT_BYTES);
          }
        }
        case SCRIPT -> {
          add(client, "RPUSH", count, ELEMENTS_PER_COMMAND);
          expect(client, count, "EVAL", "return #redis.call('LRANGE', KEYS[1], 0, -1)", "1", KEY);
        }
        case SCRIPT_WRITES -> {
          String script =
              "local value = string.rep('x', ARGV[1])"
                  + " for i = 1, ARGV[2] do redis.call('RPUSH', KEYS[1], value) end"
                  + " return redis.call('LLEN', KEYS[1])";
          int values = bytes / SCRIPT_VALUE_BYTES;
          expect(client, values, "EVAL", script, "1", KEY, "" + SCRIPT_VALUE_BYTES, "" + values);
        }
        case PUBLISH -> publish(address, client, bytes);
      }
    }
  }

  private static void add(RespClient client, String command, int count, int perCommand)
      throws IOException {
    for (int first = 0; first < count; first += perCommand) {
      sendHead(client, perCommand, command, KEY);
      for (int i = first; i < first + perCommand; i++) {
        String number = i + ":";
        sendArgument(client, number + FILLER.substring(number.length()));
      }
    }
    for (int first = 0; first < count; first += perCommand) {
      expectReply(client, perCommand);
    }
  }

  private static void transact(RespClient client, int count, String prefix, String value)
      throws IOException {
    client.require("MULTI");
    callEach(client, count, i -> new String[] {"SET", prefix + i, value});
    expect(client, count, "EXEC");
  }

  private static void publish(Address address, RespClient client, int bytes) throws IOException {
    List<RespClient> subscribers = new ArrayList<>();
    try {
      for (int i = 0; i < SUBSCRIBERS; i++) {
        subscribers.add(Servers.connect(address));
        subscribers.getLast().require("SUBSCRIBE", "news");
      }
      callWithValue(client, bytes / SUBSCRIBERS, "PUBLISH", "news");
      for (RespClient subscriber : subscribers) {
        expectReply(subscriber, bytes / SUBSCRIBERS);
      }
    } finally {
      for (RespClient subscriber : subscribers) {
        subscriber.close();
      }
    }
  }

  private static void callEach(RespClient client, int count, IntFunction<String[]> command)
      throws IOException {
    for (int first = 0; first < count; first += COMMANDS_PER_BATCH) {
      for (int i = 0; i < COMMANDS_PER_BATCH; i++) {
        client.send(command.apply(first + i));
      }
      for (int i = 0; i < COMMANDS_PER_BATCH; i++) {
        expectReply(client, 1);
      }
    }
  }

  /** Streams the last argument, which may be larger than the test's heap. */
  static void callWithValue(RespClient client, int bytes, String... head) throws IOException {
    sendHead(client, 1, head);
    sendText(client, "$" + bytes + "\r\n");
    for (int sent = 0; sent < bytes; sent += ELEMENT_BYTES) {
      sendText(client, FILLER);
    }
    sendText(client, "\r\n");
    expectReply(client, 1);
  }

  /** Pushes short elements with one command. */
  static void pushAtOnce(RespClient client, int bytes, String key) throws IOException {
    sendHead(client, bytes / ELEMENT_BYTES, "RPUSH", key);
    for (int sent = 0; sent < bytes; sent += ELEMENT_BYTES) {
      sendArgument(client, FILLER);
    }
    expectReply(client, 1);
  }

  private static void sendHead(RespClient client, int moreArguments, String... head)
      throws IOException {
    sendText(client, "*" + (head.length + moreArguments) + "\r\n");
    for (String argument : head) {
      sendArgument(client, argument);
    }
  }

  private static void sendArgument(RespClient client, String argument) throws IOException {
    sendText(client, "$" + argument.length() + "\r\n" + argument + "\r\n");
  }

  private static void sendText(RespClient client, String text) throws IOException {
    client.send(text.getBytes(StandardCharsets.ISO_8859_1));
  }

  private static void expect(RespClient client, long minSize, String... command)
      throws IOException {
    client.send(command);
    expectReply(client, minSize);
  }

  private static void expectReply(RespClient client, long minSize) throws IOException {
    client.flush();
    long size = skipReply(client);
    if (size < minSize) {
      throw new IOException("the reply has size " + size + " instead of " + minSize);
    }
  }

  /** Returns the sum of a reply's integers and string lengths. A status counts as 1. */
  private static long skipReply(RespClient client) throws IOException {
    String line = ReplyDecoder.readLine(client.input());
    char type = line.charAt(0);
    if (type == '-') {
      throw new IOException(line);
    }
    long number = type == '+' ? 1 : Long.parseLong(line.substring(1));
    if (type == '$' && number >= 0) {
      client.input().skipNBytes(number + 2);
    }
    if (type != '*') {
      return number;
    }
    long sum = 0;
    for (int i = 0; i < number; i++) {
      sum += skipReply(client);
    }
    return sum;
  }

  private static String incompressibleText() {
    byte[] bytes = new byte[ELEMENT_BYTES / 4 * 3];
    new Random(1).nextBytes(bytes);
    return Base64.getEncoder().encodeToString(bytes);
  }
}
