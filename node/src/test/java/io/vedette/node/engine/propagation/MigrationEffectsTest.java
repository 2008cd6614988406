package io.vedette.node.engine.propagation;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.execution.ReplicationStreamExecutor;
import io.vedette.node.log.LogReader;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.slot.SlotSweep;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.type.Types;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Checks that a slot migration target that reads the filtered stream ends with the source's keys of
 * those slots, and a replica with all keys.
 */
class MigrationEffectsTest {
  private static final SlotSet LEAVING = SlotSet.even(1, 2);

  /** K is a key, V a member or value, D a database; some fail, or change nothing. */
  private static final String[] COMMANDS = {
    "SET K V",
    "SET K 7",
    "SET K V PX 900",
    "INCR K",
    "APPEND K V",
    "GETDEL K",
    "GETEX K PX 500",
    "DEL K K K",
    "UNLINK K K",
    "MSET K V K V K 3",
    "MSETNX K V K V",
    "MSETEX 2 K V K V PX 900",
    "SETRANGE K 3 V",
    "RENAME K K",
    "RENAMENX K K",
    "COPY K K",
    "COPY K K REPLACE",
    "COPY K K DB D REPLACE",
    "COPY K K db D",
    "MOVE K D",
    "PEXPIRE K 700",
    "PERSIST K",
    "RESTORE K 0 junk",
    "SADD K V V V",
    "SADD K 1 2 3",
    "SREM K V",
    "SPOP K",
    "SPOP K 2",
    "SMOVE K K V",
    "SUNIONSTORE K K K",
    "SINTERSTORE K K K",
    "SDIFFSTORE K K K",
    "RPUSH K V V V",
    "LPUSH K V",
    "LPOP K",
    "LMOVE K K LEFT RIGHT",
    "RPOPLPUSH K K",
    "LTRIM K 0 3",
    "LMPOP 2 K K LEFT",
    "LMPOP 3 K K K RIGHT COUNT 2",
    "LREM K 0 V",
    "ZADD K 1 V 2 V",
    "ZINCRBY K 1 V",
    "ZREM K V",
    "ZPOPMIN K",
    "ZMPOP 2 K K MAX",
    "ZUNIONSTORE K 2 K K",
    "ZINTERSTORE K 2 K K",
    "ZDIFFSTORE K 2 K K",
    "ZRANGESTORE K K 0 1",
    "HSET K V V",
    "HDEL K V",
    "HINCRBYFLOAT K V 1.5",
    "INCRBYFLOAT K 0.1",
    "BITOP OR K K K",
    "BITOP NOT K K",
    "SETBIT K 9 1",
    "BITFIELD K INCRBY u8 8 3",
    "PFADD K V V",
    "PFMERGE K K K",
    "PFCOUNT K K",
    "PFCOUNT K",
    "SORT K ALPHA STORE K",
    "SORT K BY nosort LIMIT 0 2 STORE K",
    "GEOADD K 13 52 V 2 48 V",
    "GEOSEARCHSTORE K K FROMLONLAT 10 50 BYRADIUS 900 km",
    "GEORADIUS K 10 50 900 km STORE K",
    "GEORADIUSBYMEMBER K V 900 km STOREDIST K",
    "XADD K * f V",
    "XGROUP CREATE K g 0 MKSTREAM",
    "XREADGROUP GROUP g c STREAMS K K > >",
    "XDEL K 1-1",
    "XTRIM K MAXLEN 2",
    "EVAL \"redis.call('RENAME', KEYS[1], KEYS[2]); return redis.call('SADD', KEYS[1], 'x')\" 2 K K",
    "EVAL \"redis.call('SELECT', 1) return redis.call('LMOVE', KEYS[1], KEYS[2], 'LEFT', 'LEFT')\" 2"
        + " K K",
    "BLMOVE K K LEFT RIGHT 0.01",
    "BRPOPLPUSH K K 0.01",
    "BLPOP K K 0.01",
    "BZPOPMIN K K 0.01",
  };

  private final ShardRig rig = new ShardRig(DebugAccess.YES);
  private final ShardRig.Connection client = rig.connect();
  private final Reader importer = new Reader(true);
  private final Reader replica = new Reader(false);

  static IntStream seeds() {
    return IntStream.range(0, 40);
  }

  @ParameterizedTest
  @MethodSource("seeds")
  void replicasAndImportersReproduceTheKeysOfTheirSlots(int seed) {
    Random random = new Random(seed);
    ShardRig.Connection waiting = rig.connect();
    client.send("SELECT 0");
    long before = rig.log.offset();
    rig.calls.leaving(LEAVING);
    for (int i = 0; i < 600; i++) {
      if (random.nextInt(20) == 0) {
        client.send("SELECT " + random.nextInt(2));
      }
      boolean transaction = random.nextInt(10) == 0;
      if (transaction) {
        client.send("MULTI");
      }
      for (int n = transaction ? 1 + random.nextInt(4) : 1; n > 0; n--) {
        client.send(command(random));
      }
      if (transaction) {
        client.send("EXEC");
      }
      if (!waiting.client.isBlocked() && random.nextInt(5) == 0) {
        waiting.send(fill("BLMOVE K K LEFT RIGHT 0", random));
      }
      if (random.nextInt(5) == 0) {
        rig.nowMs += random.nextInt(300);
        rig.fireTimers();
        rig.tick();
      }
    }
    CommandBatch stream = stream(before);
    replica.read(stream);
    assertThat(contents(replica.keyspace)).isEqualTo(contents(rig.keyspace));
    importer.read(stream);
    new SlotSweep(rig.keyspace, SlotSet.even(0, 2), (_, _) -> {}).run(() -> 0, 1);
    assertThat(rig.keyspace.size()).isPositive();
    assertThat(contents(importer.keyspace)).isEqualTo(contents(rig.keyspace));
  }

  private static String command(Random random) {
    return fill(COMMANDS[random.nextInt(COMMANDS.length)], random);
  }

  private static String fill(String template, Random random) {
    StringBuilder command = new StringBuilder();
    for (String word : template.split(" ")) {
      command.append(
          switch (word) {
            case "K" -> "k" + random.nextInt(9);
            case "V" -> "v" + random.nextInt(5);
            case "D" -> "" + random.nextInt(2);
            default -> word;
          });
      command.append(' ');
    }
    return command.toString().strip();
  }

  @Test
  void logsExtraEffectsOnlyWhileSlotsAreMigrating() {
    client.send("SELECT 0");
    client.send("SADD k0 a");
    long before = rig.log.offset();
    client.send("SUNIONSTORE k1 k0 k2");
    assertThat(commands(stream(before))).containsExactly("sunionstore");
    rig.calls.leaving(LEAVING);
    before = rig.log.offset();
    String in = in(true);
    client.send("SUNIONSTORE " + in + " " + in(false) + " k0");
    assertThat(commands(stream(before))).containsExactly("sunionstore", "restore");
    before = rig.log.offset();
    client.send("SUNIONSTORE " + in + " " + in(false) + " nothing");
    assertThat(commands(stream(before))).containsExactly("sunionstore", "del");
    before = rig.log.offset();
    client.send("DEL " + in + " k0 k1");
    assertThat(commands(stream(before))).containsExactly("del");
  }

  @ParameterizedTest
  @CsvSource({
    "RPUSH, LMOVE %s %s LEFT RIGHT, rpush, lpop",
    "RPUSH, BLMOVE %s %s RIGHT RIGHT 0, rpush, rpop",
    "RPUSH, BRPOPLPUSH %s %s 0, lpush, rpop",
    "SADD, SMOVE %s %s a, srem, sadd"
  })
  void aMoveIsLoggedAsOneTransactionInKeyspaceEventOrder(
      String fill, String move, String first, String second) {
    client.send(fill + " " + in(true) + " a b c");
    rig.calls.leaving(LEAVING);
    long before = rig.log.offset();
    client.send(String.format(Locale.ROOT, move, in(true), in(false)));
    assertThat(commands(stream(before))).containsExactly("multi", first, second, "exec");
  }

  private static String in(boolean leaving) {
    return IntStream.range(0, 100)
        .mapToObj(i -> "x" + i)
        .filter(key ->
            LEAVING.contains(KeyPlacement.DEFAULT.slotOf(key.getBytes(ISO_8859_1))) == leaving)
        .findFirst()
        .orElseThrow();
  }

  private CommandBatch stream(long from) {
    LogReader reader = rig.log.read(from);
    CommandBatch stream = new CommandBatch();
    for (int n = reader.readable(); n > 0; n = reader.readable()) {
      stream.append(reader.array(), reader.from(), n);
      reader.advance(n);
    }
    reader.close();
    try {
      new RequestParser().parse(stream, RespLimits.AUTHENTICATED);
    } catch (io.vedette.protocol.resp.ProtocolException e) {
      throw new IllegalStateException(e);
    }
    return stream;
  }

  private static List<String> commands(CommandBatch stream) {
    List<String> names = new ArrayList<>();
    for (int i = 0; i < stream.size(); i++) {
      names.add(new String(stream.copy(i, 0, 99), ISO_8859_1).toLowerCase(Locale.ROOT));
    }
    return names;
  }

  /** Each key with its database, expiry and the digest of its value. */
  private static Map<String, String> contents(Keyspace keyspace) {
    Map<String, String> all = new TreeMap<>();
    for (Database database : keyspace.nonEmpty()) {
      database.forEach(entry ->
          all.put(
              database.index() + " " + new String(Entry.copyKey(entry), ISO_8859_1),
              Entry.type(entry) + " " + Entry.expiresAtMs(entry)));
    }
    all.put("digest", java.util.HexFormat.of().formatHex(keyspace.digest(Types::value)));
    return new HashMap<>(all);
  }

  /** Executes a stream on a keyspace of its own. */
  private final class Reader {
    final Keyspace keyspace = new Keyspace(16, new Random(1), (database, key) -> {});
    private final List<String> dropped = new ArrayList<>();
    private final SlotStreamFilter filter;
    private final ReplicationStreamExecutor executor =
        new ReplicationStreamExecutor(keyspace, rig.commands, rig.server, rig.copy.clock());

    Reader(boolean filters) {
      filter = filters ? new SlotStreamFilter(KeyPlacement.DEFAULT, LEAVING) : null;
      keyspace.expiryPolicy(ExpiryPolicy.KEEP);
      keyspace.dropped().reportTo(dropped::add);
    }

    void read(CommandBatch stream) {
      int database = 0;
      for (int i = 0; i < stream.size(); i++) {
        CommandSpec spec = rig.commands.resolve(stream, i);
        switch (spec.name()) {
          case "select" ->
              database = Integer.parseInt(new String(stream.copy(i, 1, 9), ISO_8859_1));
          case "multi", "exec", "replconf", "ping" -> {}
          default -> {
            CommandBatch part = filter == null ? stream : filter.filter(stream, i, spec);
            if (part != null) {
              executor.execute(part, part == stream ? i : 0, database);
            }
          }
        }
      }
      assertThat(dropped).isEmpty();
    }
  }
}
