package io.vedette.node.warmup;

import io.vedette.protocol.resp.CommandText;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.random.RandomGenerator;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Generates the commands of the synthetic load. Their data stays within a few megabytes. The rare
 * ones load their classes, and keep the compiler from treating their branches as unreachable.
 */
final class SyntheticCommands {
  /** A command in which each {@code #} stands for a random digit. */
  record Template(byte[] bytes, int[] digits, boolean isWrite) {}

  // A line holds a weight and a command. "*N" stands for a value of N bytes.
  private static final String WRITES =
      """
      300 SET key:00000000#### *100
      40 SET k#### *3
      20 SET key:000000000### *300
      20 SET session:### *200 EX 1
      4 SET lock:# ######## NX PX 1#
      4 SETEX session:### 60 *40
      4 SET page:## *2000
      2 SET page:## *6000
      2 SET page:1# *20000
      4 MSET k#### *10 k#### ###
      20 INCR counter:###
      10 DEL key:00000000####
      8 EXPIRE counter:### 60
      10 HSET hash:## field:# *20
      4 HINCRBY hash:## count 1
      4 LPUSH list:# *20
      4 RPUSH list:# *20
      5 LPOP list:#
      5 RPOP list:#
      6 SADD set:# member:###
      8 ZADD ranking #### member:###
      1 XADD events MAXLEN ~ 100 * field *20
      4 EVAL redis.call('incr',KEYS[1]);return(redis.call('expire',KEYS[1],ARGV[1])) 1 counter:### 60
      """;
  private static final String READS =
      """
      150 GET key:00000000####
      20 GET session:###
      8 GET page:##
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
    WRITES.lines().forEach(line -> add(line, true));
    READS.lines().forEach(line -> add(line, false));
  }

  private void add(String line, boolean isWrite) {
    String[] fields = line.split(" ");
    byte[] bytes =
        CommandText.of(
            Stream.of(fields).skip(1).map(SyntheticCommands::expand).toArray(String[]::new));
    int[] digits = IntStream.range(0, bytes.length).filter(i -> bytes[i] == '#').toArray();
    weighted.addAll(
        Collections.nCopies(Integer.parseInt(fields[0]), new Template(bytes, digits, isWrite)));
  }

  private static String expand(String argument) {
    return argument.length() > 1 && argument.startsWith("*")
        ? "x".repeat(Integer.parseInt(argument.substring(1)))
        : argument;
  }

  Template next() {
    return weighted.get(random.nextInt(weighted.size()));
  }

  /** Returns the encoded command, which is valid until the next call. */
  byte[] fill(Template template) {
    for (int at : template.digits) {
      template.bytes[at] = (byte) ('0' + random.nextInt(10));
    }
    return template.bytes;
  }
}
