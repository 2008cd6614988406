package io.vedette.node.warmup;

import io.vedette.protocol.resp.CommandText;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;

/**
 * Generates the commands of the synthetic load. Their data stays within a few megabytes. The rare
 * ones load their classes, and keep the compiler from treating their branches as unreachable.
 */
final class SyntheticCommands {
  /** One encoded command, or a sequence such as a transaction. */
  record Request(Kind kind, byte[] bytes, int commands) {
    /** Selects how a proxy sends the request. */
    enum Kind {
      READ,
      WRITE,
      SCRIPT,
      BLOCKING
    }

    /** Parses commands that are separated by a bar. "*N" stands for a value of N bytes. */
    static Request parse(Kind kind, String text) {
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      String[] commands = text.split("\\|");
      for (String command : commands) {
        String[] arguments = command.strip().split(" ");
        Arrays.setAll(arguments, i -> expand(arguments[i]));
        bytes.writeBytes(CommandText.of(arguments));
      }
      return new Request(kind, bytes.toByteArray(), commands.length);
    }
  }

  /** A request in which each {@code #} stands for a random digit. */
  private record Template(Request request, int[] digits) {}

  // A line holds a weight and a request.
  private static final String WRITES =
      """
      150 SET key:00000000#### *100
      30 set k#### *3
      8 set # #
      8 set application:tenant:0000-0000-0000-0000:user:### *60
      20 SET key:000000000### *300
      20 SET session:### *200 EX 1
      12 set lock:# # NX PX 1##
      4 SETEX session:### 60 *40
      24 set page:### *2000 EX 600
      2 SET page:## *6000
      2 SET page:1# *20000
      4 MSET k#### *10 k#### ###
      20 INCR counter:###
      10 DEL key:00000000####
      8 EXPIRE counter:### 60
      10 HSET hash:## field:# *20
      4 HINCRBY hash:## count 1
      4 LPUSH list:# *300
      4 RPUSH list:# *20
      5 LPOP list:#
      5 RPOP list:#
      6 SADD set:# member:###
      4 sadd tags default
      4 ZREM ranking member:###
      4 ZADD due:# #### ##
      2 ZPOPMIN due:#
      2 UNLINK hash:##
      8 ZADD ranking #### member:###
      4 XADD events MAXLEN ~ 100 * field *20
      12 MULTI | INCR counter:### | EXPIRE counter:### 60 | EXEC
      8 multi | hset hash:## state *8 data *200 | hincrby hash:## count 1 | exec
      """;

  private static final String SCRIPTS =
      """
      12 EVAL redis.call('incr',KEYS[1]);return(redis.call('expire',KEYS[1],ARGV[1])) 1 counter:### 60
      12 eval return(redis.call('get',KEYS[1])~=ARGV[1])and(redis.call('del',KEYS[1])) 1 lock:# #
      6 EVAL redis.call('hset',ARGV[1]..ARGV[2],'count',tonumber(ARGV[2]));return{redis.call('hgetall',KEYS[1]),1} 1 hash:## hash: ##
      """;
  private static final String READS =
      """
      100 GET key:00000000####
      20 GET session:###
      4 GET page:##
      24 get page:###
      6 MGET k#### k#### k####
      4 EXISTS k####
      4 TTL session:###
      6 HGET hash:## field:#
      4 HGETALL hash:##
      4 LRANGE list:# 0 9
      4 SISMEMBER set:# member:###
      4 ZRANGE ranking 0 9 WITHSCORES
      4 PING
      """;

  private final List<Template> weighted = new ArrayList<>();
  private final RandomGenerator random;

  SyntheticCommands(RandomGenerator random) {
    this.random = random;
    WRITES.lines().forEach(line -> add(line, Request.Kind.WRITE));
    SCRIPTS.lines().forEach(line -> add(line, Request.Kind.SCRIPT));
    READS.lines().forEach(line -> add(line, Request.Kind.READ));
  }

  private void add(String line, Request.Kind kind) {
    String[] fields = line.split(" ", 2);
    Request request = Request.parse(kind, fields[1]);
    byte[] bytes = request.bytes;
    int[] digits = IntStream.range(0, bytes.length).filter(i -> bytes[i] == '#').toArray();
    weighted.addAll(
        Collections.nCopies(Integer.parseInt(fields[0]), new Template(request, digits)));
  }

  private static String expand(String argument) {
    return argument.length() > 1 && argument.startsWith("*")
        ? "x".repeat(Integer.parseInt(argument.substring(1)))
        : argument;
  }

  Request next() {
    Template template = weighted.get(random.nextInt(weighted.size()));
    byte[] bytes = template.request.bytes.clone();
    for (int at : template.digits) {
      bytes[at] = (byte) ('0' + random.nextInt(10));
    }
    return new Request(template.request.kind, bytes, template.request.commands);
  }
}
