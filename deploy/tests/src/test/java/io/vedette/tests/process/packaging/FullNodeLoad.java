package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.ContainerHost.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.tests.process.ContainerHost;

/**
 * Fills a node of the Helm chart until it evicts keys. Then rewrites its AOF while writers replace
 * the data and other clients read their replies slowly.
 */
record FullNodeLoad(ContainerHost host, String address, String password) {
  private static final int PROXY_PORT = 6379;
  private static final int COPY_PORT = 10000;

  /**
   * Eight clients ask for 200 replies of 1 MB each, which is more than the memory limit, and read
   * 100 kB per second. They exit when the file {@code reading} is removed.
   */
  private static final String SLOW_READERS =
      """
      touch reading
      for _ in {1..8}; do
        (
          exec 3<>/dev/tcp/%s/%d || exit
          printf 'auth %s\\r\\n' >&3
          printf 'get large\\r\\n%%.0s' {1..200} >&3
          while [ -e reading ] && head -c 100000 <&3; do sleep 1; done
        ) >>read 2>/dev/null &
      done
      """;

  /** Runs the load, with slow readers on both the proxy and the copy. */
  void run() {
    fill();
    long rewrites = info("aof_rewrites");
    long evicted = info("evicted_keys");
    assertThat(call("setrange large 999999 x")).isEqualTo("1000000");
    host.run(SLOW_READERS, address, PROXY_PORT, password);
    host.run(SLOW_READERS, address, COPY_PORT, password);
    poll().until(() -> Long.parseLong(host.run("stat -c %%s read")) > 0);
    assertThat(call("bgrewriteaof")).contains("rewriting");
    do {
      // Unread replies bring the process near its limit, so the node may refuse these writes.
      host.attempt("%s; %s", write(4_000, 10_000), write(100_000, 400));
    } while (info("aof_rewrite_in_progress") + info("aof_rewrite_scheduled") > 0);
    assertThat(info("aof_rewrites")).isGreaterThan(rewrites);
    assertThat(call("info persistence")).contains("aof_last_bgrewrite_status:ok");
    assertThat(info("evicted_keys")).isGreaterThan(evicted);
    host.run("rm reading");
    poll().untilAsserted(() -> assertThat(call("set after load")).isEqualTo("OK"));
  }

  private void fill() {
    host.run("%s", write(100, 30_000));
    while (info("evicted_keys") == 0) {
      host.run("%s && %s", write(4_000, 20_000), write(100_000, 600));
    }
    assertThat(info("used_memory")).isGreaterThan(info("maxmemory") * 8 / 10);
    poll().until(() -> info("aof_rewrite_in_progress") == 0);
  }

  /**
   * Returns a command that writes through the proxy. Without a timeout, it outlasts a dead node.
   */
  private String write(int valueBytes, int count) {
    return ("timeout 60 redis-benchmark -h " + address + " -a " + password)
        + (" -q -t set -c 4 -P 16 -r 1000000000 -d " + valueBytes + " -n " + count);
  }

  private String call(String command) {
    return host.run(
        "redis-cli -h %s -p %d --no-auth-warning -a %s %s", address, COPY_PORT, password, command);
  }

  private long info(String field) {
    return call("info")
        .lines()
        .filter(line -> line.startsWith(field + ":"))
        .mapToLong(line -> Long.parseLong(line.substring(field.length() + 1)))
        .findFirst()
        .orElseThrow();
  }
}
