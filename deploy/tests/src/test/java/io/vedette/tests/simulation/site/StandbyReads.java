package io.vedette.tests.simulation.site;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/** Checks that a healthy standby reads across shards, and changes nothing. */
final class StandbyReads {
  private static final String SUM =
      "local n=0 for _,k in ipairs(%s) do n=n+redis.call('llen',k) end return n";

  private StandbyReads() {}

  static void check(Function<String[], Reply> proxy, Map<String, List<String>> lists) {
    Reply total = new Reply.Number(lists.values().stream().mapToLong(List::size).sum());
    Set<String> keys = lists.keySet();
    String count = Integer.toString(keys.size());
    assertThat(proxy.apply(command(keys, "EVAL_RO", SUM.replace("%s", "KEYS"), count)))
        .isEqualTo(total);
    assertThat(proxy.apply(command(keys, "EVAL", SUM.replace("%s", "ARGV"), "0"))).isEqualTo(total);
    assertThat(proxy.apply(command(Set.of(), "SUNION", "a", "b", "c")))
        .isEqualTo(new Reply.Many(List.of()));
    assertThat(
            List.of(
                command(keys, "EVAL", "return redis.call('del',unpack(KEYS))", count),
                command(Set.of(), "MSETNX", "a", "1", "b", "1", "c", "1"),
                command(Set.of(), "SCRIPT", "FLUSH")))
        .allSatisfy(write -> assertThat(proxy.apply(write).text()).startsWith("READONLY"));
  }

  private static String[] command(Set<String> keys, String... head) {
    return Stream.concat(Stream.of(head), keys.stream()).toArray(String[]::new);
  }
}
