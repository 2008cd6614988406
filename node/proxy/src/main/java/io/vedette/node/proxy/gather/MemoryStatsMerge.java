package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;
import static io.vedette.node.proxy.upstream.codec.ReplyBytes.numberOf;
import static io.vedette.node.proxy.upstream.codec.ReplyBytes.textOf;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.store.type.zset.ScoreText;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/**
 * Merges the masters' replies to MEMORY STATS. Sizes and counts add up, and ratios are averaged.
 */
final class MemoryStatsMerge extends Gather {
  private static final String BYTES_PER_KEY = "keys.bytes-per-key";

  private final int shards;
  private final Fields all = new Fields();

  /** The sums of one map. A name has its value in one of the three maps. */
  private static final class Fields {
    final Set<String> names = new LinkedHashSet<>();
    final Map<String, Long> integers = new HashMap<>();
    final Map<String, Double> ratios = new HashMap<>();
    final Map<String, Fields> nested = new HashMap<>();
  }

  MemoryStatsMerge(ProxyCore core, PendingCommand place, int shards) {
    super(core, place, shards);
    this.shards = shards;
  }

  @Override
  void merge(int index, byte[] bytes, int from, int to) {
    add(all, bytes, from, to);
  }

  private static void add(Fields sums, byte[] bytes, int from, int to) {
    for (int at = afterLine(bytes, from); at < to; ) {
      String name = textOf(bytes, at);
      int value = ReplyScanner.endOf(bytes, at);
      at = ReplyScanner.endOf(bytes, value);
      sums.names.add(name);
      switch (bytes[value]) {
        case ':' -> sums.integers.merge(name, numberOf(bytes, value), Long::sum);
        case '*', '%' ->
            add(sums.nested.computeIfAbsent(name, _ -> new Fields()), bytes, value, at);
        default -> sums.ratios.merge(name, ratio(bytes, value, at), Double::sum);
      }
    }
  }

  /** Parses a double of RESP3, or its bulk string of RESP2. */
  private static double ratio(byte[] bytes, int from, int to) {
    int text = bytes[from] == ',' ? from + 1 : afterLine(bytes, from);
    return Double.parseDouble(new String(bytes, text, to - text, StandardCharsets.US_ASCII));
  }

  @Override
  void finish(ReplyBuffer out) {
    long keys = all.integers.getOrDefault("keys.count", 0L);
    long datasetBytes = all.integers.getOrDefault("dataset.bytes", 0L);
    all.integers.replace(BYTES_PER_KEY, keys == 0 ? 0 : datasetBytes / keys);
    write(all, out);
  }

  private void write(Fields sums, ReplyBuffer out) {
    out.map(sums.names.size());
    for (String name : sums.names) {
      out.bulk(name);
      if (sums.integers.containsKey(name)) {
        out.integer(sums.integers.get(name));
      } else if (sums.ratios.containsKey(name)) {
        ScoreText.reply(out, sums.ratios.get(name) / shards);
      } else {
        write(sums.nested.get(name), out);
      }
    }
  }
}
