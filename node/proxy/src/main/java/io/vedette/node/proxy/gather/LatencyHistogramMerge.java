package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;
import static io.vedette.node.proxy.upstream.codec.ReplyBytes.numberOf;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.TreeMap;

/** Merges the shards' LATENCY HISTOGRAM replies by summing each command's buckets. */
final class LatencyHistogramMerge extends Gather {
  /** For each command, the non-cumulative call count by bucket limit in microseconds. */
  private final Map<String, Map<Long, Long>> callsByMicros = new TreeMap<>();

  private final Map<String, Long> calls = new TreeMap<>();

  LatencyHistogramMerge(ProxyCore core, PendingCommand place, int parts) {
    super(core, place, parts);
  }

  @Override
  void merge(int index, byte[] bytes, int from, int to) {
    int at = afterLine(bytes, from);
    while (at < to) {
      int name = afterLine(bytes, at);
      int length = (int) numberOf(bytes, at);
      String command = new String(bytes, name, length, StandardCharsets.ISO_8859_1);
      // Skip the header of the command's map and the "calls" key.
      int count = afterLine(bytes, afterLine(bytes, afterLine(bytes, name + length + 2)));
      calls.merge(command, numberOf(bytes, count), Long::sum);
      int head = afterLine(bytes, afterLine(bytes, afterLine(bytes, count)));
      at = addBuckets(callsByMicros.computeIfAbsent(command, _ -> new TreeMap<>()), bytes, head);
    }
  }

  /** Adds one shard's cumulative bucket counts; returns the index after them. */
  private static int addBuckets(Map<Long, Long> to, byte[] bytes, int head) {
    long pairs = numberOf(bytes, head) / (bytes[head] == '*' ? 2 : 1);
    int at = afterLine(bytes, head);
    long before = 0;
    for (long i = 0; i < pairs; i++) {
      int within = afterLine(bytes, at);
      to.merge(numberOf(bytes, at), numberOf(bytes, within) - before, Long::sum);
      before = numberOf(bytes, within);
      at = afterLine(bytes, within);
    }
    return at;
  }

  @Override
  void finish(ReplyBuffer out) {
    out.map(calls.size());
    calls.forEach((command, count) -> {
      out.bulk(command);
      out.map(2);
      out.bulk("calls");
      out.integer(count);
      out.bulk("histogram_usec");
      Map<Long, Long> buckets = callsByMicros.get(command);
      out.map(buckets.size());
      long within = 0;
      for (Map.Entry<Long, Long> bucket : buckets.entrySet()) {
        within += bucket.getValue();
        out.integer(bucket.getKey());
        out.integer(within);
      }
    });
  }
}
