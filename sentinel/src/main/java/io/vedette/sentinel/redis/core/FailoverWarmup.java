package io.vedette.sentinel.redis.core;

import io.vedette.client.Reply;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.logging.LogLevel;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;
import java.util.stream.Stream;

/**
 * Warms up the JVM by running a simulated failover without sockets or files. Class loading and
 * linking take longer than the failover code itself, and most failovers are the first one in their
 * process.
 */
public final class FailoverWarmup {
  private static final String NAME = "rehearsal";
  private static final String HOST = "127.0.0.1";
  private static final String ID = "a";
  private static final String PEER_ID = "b";

  /** The master's port. The replicas use ports 2 and 3, and the sentinels 4 and 5. */
  private static final int FORMER = 1;

  private static final int ROUNDS = 12;
  private static final long ROUND_MS = 40;

  private final RedisSentinelCore sentinelCore;
  private final Map<Long, Integer> ports = new HashMap<>();

  /** Maps each replica's port to its master's port. */
  private final Map<Integer, String> leaders = new HashMap<>(Map.of(2, "1", 3, "1"));

  private long masterLink;
  private boolean hasMasterRestarted;
  private long nowMs = ROUND_MS;

  public FailoverWarmup(RandomGenerator random) {
    sentinelCore =
        new RedisSentinelCore(
            new LocalSentinel(ID, 5, "", LogLevel.NOTHING, _ -> false), random, nowMs);
  }

  /** Acts as the leader and then as a voter; returns whether the master was replaced. */
  public boolean simulate() {
    ask("monitor", NAME, HOST, "1", "2");
    receiveHello(FORMER, 0);
    runRounds();
    sentinelCore.closed(masterLink, nowMs);
    sentinelCore.refused(masterLink, nowMs);
    ask("is-master-down-by-addr", HOST, "1", "0", "*");
    hasMasterRestarted = true;
    sentinelCore.onConnected(masterLink, HOST, nowMs);
    runRounds();
    boolean isReplaced = leaders.equals(Map.of(FORMER, "2", 3, "2"));
    ask("is-master-down-by-addr", HOST, "2", "2", PEER_ID);
    receiveHello(3, 2);
    ask("get-master-addr-by-name", NAME);
    return isReplaced;
  }

  private void ask(String... words) {
    sentinelCore.answer(
        Stream.concat(Stream.of("sentinel"), Stream.of(words)).toList(), nowMs, new ReplyBuffer());
  }

  private void receiveHello(int master, long epoch) {
    Hello hello =
        new Hello(new Endpoint(HOST, 4), PEER_ID, epoch, NAME, new Endpoint(HOST, master), epoch);
    sentinelCore.onHello(hello.toString(), nowMs);
  }

  private void runRounds() {
    for (int round = 0; round < ROUNDS; round++) {
      nowMs += ROUND_MS;
      sentinelCore.tick(nowMs);
      for (RedisSentinelEffect order : sentinelCore.drainEffects()) {
        if (order instanceof RedisSentinelEffect.Connect connect) {
          ports.put(connect.link(), connect.endpoint().port());
          masterLink = connect.endpoint().port() == FORMER ? connect.link() : masterLink;
          sentinelCore.onConnected(connect.link(), HOST, nowMs);
        } else if (order instanceof RedisSentinelEffect.Send send) {
          sentinelCore.onReply(send.link(), reply(ports.get(send.link()), send.words()), nowMs);
        }
      }
    }
  }

  private Reply reply(int port, List<String> words) {
    return switch (words.getFirst()) {
      case "PING" -> line("PONG");
      case "INFO" -> line(dataset(port) + role(port));
      case "SENTINEL" -> new Reply.Many(List.of(line("1"), line(words.get(5)), line(words.get(4))));
      case "SLAVEOF" -> {
        leaders.compute(port, (_, _) -> words.get(1).equals(HOST) ? words.get(2) : null);
        yield line("QUEUED");
      }
      default -> line("OK");
    };
  }

  private String dataset(int port) {
    return port == FORMER && hasMasterRestarted
        ? "run_id:empty\n"
        : "run_id:" + port + "\nmaster_replid:a\ndb0:keys=1\n";
  }

  private String role(int port) {
    return leaders.containsKey(port)
        ? "role:slave\nmaster_link_status:up\nmaster_host:"
            + HOST
            + "\nmaster_port:"
            + leaders.get(port)
        : "role:master\nslave0:port=2,ip=" + HOST + "\nslave1:port=3,ip=" + HOST;
  }

  private static Reply line(String text) {
    return new Reply.Text(text);
  }
}
