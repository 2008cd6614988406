package io.vedette.node.subsystem.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import io.vedette.node.engine.dispatch.InternalCommands;
import io.vedette.node.proxy.local.ProxyHarness.FakeClient;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.command.Commands;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Runs every command that has keys in a script and in MULTI, on small values and on values that are
 * 1,000 times larger. The result must equal that of one server, and the traffic between shards must
 * not grow unless the command's own result does.
 *
 * <p>Shard 0 coordinates. A key is written as its type and its hash tag: {@code lA} is the list on
 * shard 2, {@code lC} the one on shard 1, and {@code lB} the coordinator's.
 */
class CommandCostTest {
  private static final int SMALL = 5;
  private static final int LARGE = 1_000 * SMALL;

  /**
   * The size of a request and its response, and of stubs. A large value takes over 15,000 bytes.
   */
  private static final int SLACK_BYTES = 600;

  /** A reply or a result travels in a response, in a commit, and to private versions. */
  private static final int COPIES = 3;

  private static final Pattern KEY = Pattern.compile("\\b([sblhtzxgpn])([ABC])\\b");

  /** A command after {@code !} has no fixed reply. One after {@code =} stores a whole value. */
  private static final String COMMANDS =
      """
      DEL lA; DEL lA hC sB; UNLINK zA tC; EXISTS lA hC nC; TOUCH lA hC; TYPE xA; MOVE lA 1
      EXPIRE lA 900; PEXPIRE lA 900000; EXPIREAT lA 4000000000; PEXPIREAT hA 4000000000000; PERSIST lA
      !TTL lA; !PTTL lA; EXPIRETIME lA; PEXPIRETIME lA; !DUMP nA; DELIFEQ sA v; INCREX nA; XNACK xA g FAIL IDS 1 1-0; PFDEBUG ENCODING pA; RESTORE lA 0 x; !MEMORY USAGE lA
      OBJECT ENCODING lA; !OBJECT IDLETIME lA; OBJECT REFCOUNT lA; OBJECT FREQ lA
      =COPY lA nC; COPY nC lA REPLACE; COPY lA hC; COPY lA nA; =COPY lB lC DB 1; COPY lA lA DB 1
      RENAME lA nA; =RENAME lA hC; =RENAME hB lA; RENAME pC lA; RENAMENX lA hC; =RENAMENX lA nC
      SORT lA LIMIT 0 2; SORT_RO tA LIMIT 0 2 DESC; SORT lA LIMIT 0 2 STORE hC
      SORT lA BY nosort LIMIT 0 3 GET w* GET #; SORT lA LIMIT 0 3 GET w* STORE nB
      GET sA; SET sA v; SET lA v KEEPTTL; SETNX sA v; SETEX sA 900 v; PSETEX sA 900000 v; GETSET sA v
      GETDEL sA; GETEX sA PERSIST; APPEND sA v; STRLEN sA; GETRANGE sA 0 3; SUBSTR sA 0 3; SETRANGE sA 2 v
      INCR nA; DECR nA; INCRBY sA 1; DECRBY nA 1; INCRBYFLOAT nA 1.5; MGET nA sC nC; MSET sA 1 sC 2 lB 3
      MSETNX nA 1 sC 2; MSETNX nA 1 nC 2; MSETEX 2 sA 1 lC 2 KEEPTTL; DELEX sA IFEQ v; DIGEST sA; LCS sA nC LEN
      SETBIT sA 9 1; GETBIT sA 9; BITCOUNT sA; BITPOS sA 1; BITFIELD sA INCRBY u8 0 1; BITFIELD_RO sA GET u8 0
      =BITOP OR lC sA nB; PFADD pA v; PFCOUNT pA; PFCOUNT pA pC; PFMERGE pA pC
      LPUSH lA v; RPUSH lA v; LPUSHX lA v; RPUSHX lA v; LPOP lA; RPOP lA 2; LLEN lA; LINDEX lA 1; LRANGE lA 0 1
      LSET lA 1 v; LINSERT lA AFTER 1 v; LREM lA 1 1; LTRIM lA 1 -1; LPOS lA 2
      LMOVE lA lC LEFT RIGHT; LMOVE lB lA LEFT RIGHT; LMOVE lA lB RIGHT LEFT; LMOVE lA hC LEFT LEFT
      RPOPLPUSH lA nC; BLMOVE lA lC LEFT LEFT 0; BRPOPLPUSH lA lC 0; BLPOP nC lA lC 0; BRPOP lC lA 0
      LMPOP 3 nA lC lA LEFT COUNT 2; BLMPOP 0 2 lB lA RIGHT
      LMOVEM lA lC LEFT LEFT COUNT 2 BULK; LMOVEM lB lA RIGHT LEFT EXACTLY 3 OBO; BLMOVEM lA lB LEFT RIGHT 0
      HSET hA f v; HMSET hA f v; HSETNX hA 1 v; HGET hA 1; HMGET hA 1 2; HDEL hA 1; HLEN hA; HSTRLEN hA 1
      HEXISTS hA 1; HINCRBY hA 1 1; HINCRBYFLOAT hA 1 0.5; !HKEYS hA; !HVALS hA; !HGETALL hA; !HRANDFIELD hA
      !HSCAN hA 0 COUNT 1; HEXPIRE hA 900 FIELDS 1 1; HPEXPIRE hA 900000 FIELDS 1 1; HPERSIST hA FIELDS 1 1
      HEXPIREAT hA 4000000000 FIELDS 1 1; HPEXPIREAT hA 4000000000000 FIELDS 1 1; HTTL hA FIELDS 1 1
      HPTTL hA FIELDS 1 1; HEXPIRETIME hA FIELDS 1 1; HPEXPIRETIME hA FIELDS 1 1; HGETDEL hA FIELDS 1 1
      HGETEX hA PERSIST FIELDS 1 1; HSETEX hA FIELDS 1 f v
      SADD tA v; SREM tA 1; SCARD tA; SISMEMBER tA 1; SMISMEMBER tA 1 v; !SMEMBERS tA; !SRANDMEMBER tA
      !SPOP tA; !SSCAN tA 0 COUNT 1; SMOVE tA tC 1; SMOVE tB tA 1; SMOVE tA nC 2; SINTER tA nC; SDIFF nC tA
      !SUNION tA nC; SINTERCARD 2 tA nB; SINTERSTORE lC tA nB; SDIFFSTORE lC nB tA; =SUNIONSTORE lC tA nB
      SUNIONCARD 2 tA nB; SDIFFCARD 2 tA nC; ZMOVE zA zC MIN COUNT 2; ZMOVE zB zA BYSCORE 1 2; BZMOVE zA zB MAX 0
      ZMOVEMEMBER zA zC MEMBERS 2 1 v; =ZMOVEMEMBER zA zC NX MEMBERS 1 1; =ZMOVEMEMBER zB zC XX MEMBERS 1 1
      ZADD zA 1 v; ZINCRBY zA 1 1; ZREM zA 1; ZCARD zA; ZSCORE zA 1; ZMSCORE zA 1 2; ZRANK zA 1; ZREVRANK zA 1
      ZCOUNT zA 0 2; ZLEXCOUNT nA - +; ZRANGE zA 0 1; ZREVRANGE zA 0 1; ZRANGEBYSCORE zA 0 2
      ZREVRANGEBYSCORE zA 2 0; ZRANGEBYLEX zA - + LIMIT 0 1; ZREVRANGEBYLEX zA + - LIMIT 0 1
      ZREMRANGEBYRANK zA 0 1; ZREMRANGEBYSCORE zA 0 2; ZREMRANGEBYLEX zA [0 (0; ZPOPMIN zA; ZPOPMAX zA 2
      BZPOPMIN nC zA zC 0; BZPOPMAX zC zA 0; ZMPOP 2 zA zC MIN; BZMPOP 0 2 nA zC MAX; !ZRANDMEMBER zA
      !ZSCAN zA 0 COUNT 1; ZRANGESTORE lC zA 0 1; ZINTER 2 zA nC; ZDIFF 2 nC zA; ZUNION 2 zA nC
      ZINTERCARD 2 zA nC; ZINTERSTORE lC 2 zA nB; ZDIFFSTORE lC 2 nB zA; =ZUNIONSTORE lC 2 zA nB
      GEOADD zA 1 1 v; GEOPOS zA 1; GEOHASH zA 1; GEODIST zA 1 2; GEOSEARCH zA FROMLONLAT 1 1 BYRADIUS 1 m
      GEOSEARCHSTORE lC zA FROMLONLAT 1 1 BYRADIUS 1 m; GEORADIUS zA 1 1 1 m STORE lC; GEORADIUS_RO zA 1 1 1 m
      GEORADIUSBYMEMBER zA v 1 m STORE lC; GEORADIUSBYMEMBER_RO zA v 1 m
      XADD xA 9999-1 f v; XLEN xA; XRANGE xA - + COUNT 1; XREVRANGE xA + - COUNT 1; XDEL xA 1-0; XDELEX xA IDS 1 1-0
      !XADD xA IDMP p i * f v; XCFGSET xA IDMP-MAXSIZE 5; XIDMPRECORD xA p i 1-0; XREAD MAXCOUNT 1 STREAMS xA xC 0 0
      XTRIM xA MINID 2; XSETID xA 9999-1; XREAD COUNT 1 STREAMS xA xC 0 0; XACK xA g 1-0; XACKDEL xA g IDS 1 1-0
      XREADGROUP GROUP g c COUNT 1 STREAMS xA xC xB > > >; XREADGROUP GROUP g c COUNT 1 STREAMS xA xC 0 0
      XREADGROUP GROUP g c STREAMS xA nC > >; XPENDING xA g; XCLAIM xA g d 0 1-0; XAUTOCLAIM xA g d 0 0 COUNT 1
      XGROUP CREATE xA h 0; XGROUP SETID xA g 0; XGROUP DESTROY xA g; XGROUP CREATECONSUMER xA g d
      XGROUP DELCONSUMER xA g c; !XINFO STREAM xA; XINFO GROUPS xA; !XINFO CONSUMERS xA g; SPUBLISH nA v
      """;

  private static final String FILL =
      """
      local tag, n = ARGV[1], tonumber(ARGV[2])
      for i = 1, n do
        redis.call('append', 's' .. tag, redis.sha1hex(i):sub(1, 8))
        redis.call('rpush', 'l' .. tag, i)
        redis.call('hset', 'h' .. tag, i, i)
        redis.call('sadd', 't' .. tag, i)
        redis.call('zadd', 'z' .. tag, i, i)
        redis.call('xadd', 'x' .. tag, i .. '-0', 'f', i)
      end
      redis.call('pfadd', 'p' .. tag, tag)
      redis.call('xgroup', 'create', 'x' .. tag, 'g', 0)
      redis.call('xreadgroup', 'group', 'g', 'c', 'count', 1, 'streams', 'x' .. tag, '>')
      for key in ('slhtzxp'):gmatch('.') do redis.call('move', key .. tag, 15) end
      """;

  private static final String RESET =
      """
      for _, db in ipairs({1, 0}) do
        redis.call('select', db)
        for key in ('slhtzxpn'):gmatch('.') do redis.call('del', key .. ARGV[1]) end
      end
      redis.call('select', 15)
      for key in ('slhtzxp'):gmatch('.') do redis.call('copy', key .. ARGV[1], key .. ARGV[1], 'db', 0) end
      """;

  private static final List<String> TAGS = List.of("{b}", "{c}", "{a}");

  private record Cost(long bytes, long requests, long replyBytes) {}

  /** Three shards and a single server with the same data. */
  private static final class Pair {
    private final ShardsRig rig = new ShardsRig(new Random(1), 3, 1);
    private final FakeClient client = rig.proxies.getFirst().client();
    private final ShardRig.Connection single = new ShardRig(DebugAccess.NO).connect();

    Pair(int size) {
      onEachShard(FILL, size);
      rig.call(client, "MSET w1 one w2 two w3 three");
      single.send("MSET w1 one w2 two w3 three");
    }

    private void onEachShard(String script, int size) {
      rig.awaitRest();
      for (int shard = 0; shard < TAGS.size(); shard++) {
        String[] words = {"EVAL", script, "0", TAGS.get(shard), Integer.toString(size)};
        assertThat(rig.ask(shard, words)).isEqualTo("$-1");
        single.sendRaw(RespArrayBuilder.text(CommandText.of(words)));
      }
    }

    Cost run(String sample, boolean inScript) {
      onEachShard(RESET, 0);
      String command = expand(sample.replaceFirst("^[!=]", ""));
      List<String> keys =
          KEY.matcher(sample).results().map(key -> expand(key.group())).distinct().toList();
      String[] lines =
          inScript
              ? new String[] {
                "EVAL return(redis.pcall(unpack(ARGV))) "
                    + (keys.size() + 1)
                    + " {b} "
                    + String.join(" ", keys)
                    + " "
                    + command
              }
              : new String[] {"MULTI", "EXISTS {b}", command, "EXEC"};
      rig.peerBytes = 0;
      rig.peerRequests = 0;
      String reply = rig.call(client, lines).replace('|', ' ');
      rig.awaitRest();
      Cost cost = new Cost(rig.peerBytes, rig.peerRequests, reply.length());
      String expected = Stream.of(lines).map(this::sendToSingle).collect(Collectors.joining(" "));
      if (!sample.startsWith("!")) {
        assertThat(reply).as(sample).isEqualTo(expected.replace('|', ' '));
        keys.forEach(key -> assertSameValue(sample, key));
      }
      return cost;
    }

    private String sendToSingle(String line) {
      return single.sendRaw(RespArrayBuilder.text(CommandText.of(line.split(" "))));
    }

    private void assertSameValue(String sample, String key) {
      String describe =
          """
          local k, all = ARGV[1], {}
          for db = 0, 1 do
            redis.call('select', db)
            local read = ({string = {'get', k}, list = {'lrange', k, 0, -1}, hash = {'hmget', k, 1, 2, 'f'},
              set = {'smismember', k, 1, 2, 'v'}, zset = {'zrange', k, 0, 9, 'withscores'},
              stream = {'xinfo', 'groups', k}, none = {'exists', k}})[redis.call('type', k).ok]
            all[#all + 1] = {read[1], redis.sha1hex(cmsgpack.pack(redis.call(unpack(read)))), redis.call('ttl', k) > 0}
            for _, size in ipairs({'hlen', 'scard', 'zcard', 'xlen'}) do all[#all + 1] = tonumber(redis.pcall(size, k)) or -1 end
          end
          return all
          """;
      String[] words = {"EVAL", describe, "0", key};
      assertThat(rig.ask(TAGS.indexOf(key.substring(1)), words))
          .as("%s after %s", key, sample)
          .isEqualTo(single.sendRaw(RespArrayBuilder.text(CommandText.of(words))));
    }
  }

  private static String expand(String text) {
    return KEY.matcher(text)
        .replaceAll(key -> key.group(1) + "{" + key.group(2).toLowerCase(Locale.ROOT) + "}");
  }

  private static List<String> samples() {
    return List.of(COMMANDS.strip().split("; |\n"));
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void trafficDoesNotDependOnTheSizeOfValues(boolean inScript) {
    Pair small = new Pair(SMALL);
    Pair large = new Pair(LARGE);
    List<String> problems = new ArrayList<>();
    for (String sample : samples()) {
      Cost before = small.run(sample, inScript);
      Cost after = large.run(sample, inScript);
      long allowedBytes =
          before.bytes
              + SLACK_BYTES * (1 + after.requests - before.requests)
              + COPIES * Math.max(0, after.replyBytes - before.replyBytes);
      // A small value comes with its lock. A command on a large one needs a request of its own, and
      // SORT needs a second once it has the keys of its patterns.
      long allowedRequests = before.requests + 2 + (sample.startsWith("XREAD") ? 1 : 0);
      if (after.bytes > allowedBytes && !sample.startsWith("=")
          || after.requests > allowedRequests) {
        problems.add(sample + ": " + before + " grows to " + after);
      }
    }
    assertThat(problems).isEmpty();
  }

  @Test
  void everyCommandWithKeysHasASample() {
    Commands commands = new ShardRig(DebugAccess.NO).commands;
    Set<String> sampled = new HashSet<>();
    for (String sample : samples()) {
      byte[] command = CommandText.of(sample.replaceFirst("^[!=]", "").split(" "));
      sampled.add(commands.resolveNamed(InternalCommands.parse(command), 0).name());
    }
    assertThat(
            CommandTable.standard().commands().stream()
                .flatMap(spec -> Stream.concat(Stream.of(spec), spec.subcommands().stream())))
        .filteredOn(spec -> !spec.keySpecs().isEmpty() && commands.handler(spec) != null)
        .filteredOn(spec ->
            spec.isListed() && !spec.has(CommandFlag.NOSCRIPT) && !spec.has(CommandFlag.ABSENT))
        .extracting(CommandSpec::name)
        .filteredOn(name -> !sampled.contains(name))
        .isEmpty();
  }
}
