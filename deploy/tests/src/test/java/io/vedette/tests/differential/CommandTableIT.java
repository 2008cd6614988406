package io.vedette.tests.differential;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.tests.process.RealRedis;
import io.vedette.tests.process.TestServer;
import java.io.Closeable;
import java.io.EOFException;
import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Runs the command tables in {@code src/test/resources/tables} (see {@link TableLine}) and compares
 * the replies with Redis 8.8.
 */
class CommandTableIT {
  private static final String[] DEBUG = {
    "--enable-debug-command", "yes", "--enable-protected-configs", "yes", "--save", ""
  };

  @AutoClose private static RealRedis redis;
  @AutoClose private static TestServer vedette;

  @BeforeAll
  static void start() {
    redis = RealRedis.startReference("tables-redis", DEBUG);
    vedette = TestServer.start("tables-vedette", DEBUG);
  }

  @ParameterizedTest
  @CsvSource({
    "strings, 2",
    "keys, 2",
    "collections, 2",
    "sorted-sets, 2",
    "streams, 2",
    "encodings, 2",
    "transactions, 2",
    "scripts, 2",
    "access, 2",
    "server, 2",
    "debug, 2",
    "debug, 3",
    "observation, 2",
    "resp3, 3",
    "limits, 2",
    "blocking, 2",
    "events, 2",
    "files, 2",
  })
  void repliesMatchRedis(String table, int protocol) throws IOException {
    List<String> differences = new ArrayList<>();
    try (Clients clients = new Clients(protocol)) {
      clients.call("FLUSHALL");
      for (TableLine line : TableLine.read("/tables/" + table + ".txt")) {
        clients.run(line, differences);
      }
    }
    assertThat(differences).as("%s, RESP%d", table, protocol).isEmpty();
  }

  /** Named connections, each to both servers. */
  private static final class Clients implements AutoCloseable {
    private static final RespReply CLOSED = new RespReply('-', "the connection is closed", null);

    private record Pair(RespConnection redis, RespConnection vedette) implements Closeable {
      @Override
      public void close() throws IOException {
        redis.close();
        vedette.close();
      }
    }

    private final Map<String, Pair> byName = new HashMap<>();
    private final int protocol;

    Clients(int protocol) {
      this.protocol = protocol;
    }

    void call(String word) throws IOException {
      client(TableLine.FIRST_CLIENT).redis.call(word);
      client(TableLine.FIRST_CLIENT).vedette.call(word);
    }

    private Pair client(String name) throws IOException {
      Pair found = byName.get(name);
      if (found == null) {
        found =
            new Pair(new RespConnection(redis.address()), new RespConnection(vedette.address()));
        byName.put(name, found);
        if (protocol == 3) {
          found.redis.call("HELLO", "3");
          found.vedette.call("HELLO", "3");
        }
      }
      return found;
    }

    void run(TableLine line, List<String> differences) throws IOException {
      Pair client = client(line.client());
      if (line.sends()) {
        send(client.redis, line);
        send(client.vedette, line);
      }
      if (!line.reads()) {
        return;
      }
      RespReply expected = reply(client.redis);
      RespReply actual = reply(client.vedette);
      if (expected.equals(CLOSED) || actual.equals(CLOSED)) {
        byName.remove(line.client());
        client.close();
      }
      if (line.rule().awaits()) {
        awaitReply(client.redis, line, expected);
        awaitReply(client.vedette, line, actual);
        return;
      }
      String wanted = line.expected() != null ? line.expected() : line.rule().shown(expected);
      String got = line.rule().shown(actual);
      if (!got.equals(wanted)) {
        differences.add(line + "\n  redis:   " + wanted + "\n  vedette: " + got + "\n");
      }
    }

    /** The server may close the connection mid-request; the reply is checked instead. */
    private static void send(RespConnection server, TableLine line) throws IOException {
      try {
        server.send(Collections.singletonList(line.words()));
      } catch (SocketException e) {
        assertThat(reply(server)).as(line.toString()).isEqualTo(CLOSED);
      }
    }

    private static RespReply reply(RespConnection server) throws IOException {
      try {
        return RespReply.parse(server.read());
      } catch (EOFException | SocketException e) {
        return CLOSED;
      }
    }

    private static void awaitReply(RespConnection server, TableLine line, RespReply first) {
      RespReply[] latest = {first};
      await(line.toString())
          .atMost(WAIT_TIMEOUT)
          .pollInterval(Duration.ofMillis(10))
          .until(() -> {
            boolean there = !line.rule().shown(latest[0]).equals("[]");
            latest[0] = there ? latest[0] : server.call(line.words());
            return there;
          });
    }

    @Override
    public void close() throws IOException {
      for (Pair pair : byName.values()) {
        pair.close();
      }
    }
  }
}
