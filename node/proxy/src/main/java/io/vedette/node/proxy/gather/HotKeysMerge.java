package io.vedette.node.proxy.gather;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.protocol.resp.RespArrayBuilder;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;

/** Merges the shards' replies to HOTKEYS GET into the reply of one server. */
final class HotKeysMerge extends Gather {
  private static final String SLOTS = "selected-slots";
  private static final Set<String> NOT_SUMMED =
      Set.of(
          ProxyCommands.HOT_KEY_COUNT,
          "tracking-active",
          "sample-ratio",
          "collection-start-time-unix-ms",
          "collection-duration-ms");

  private final Set<String> fields = new LinkedHashSet<>();
  private final Map<String, Long> numbers = new HashMap<>();
  private final Map<String, Map<String, Long>> keyLists = new HashMap<>();
  private byte[] slots;

  HotKeysMerge(ProxyCore core, PendingCommand place, int parts) {
    super(core, place, parts);
  }

  @Override
  void merge(int index, byte[] bytes, int from, int to) {
    if (bytes[from] != '*') {
      // No measurement was started, or this master was promoted after it began.
      return;
    }
    int at = ReplyBytes.afterLine(bytes, ReplyBytes.afterLine(bytes, from));
    while (at < to) {
      String field = ReplyBytes.textOf(bytes, at);
      fields.add(field);
      int value = ReplyScanner.endOf(bytes, at);
      at = ReplyScanner.endOf(bytes, value);
      if (bytes[value] == ':') {
        numbers.merge(
            field,
            ReplyBytes.numberOf(bytes, value),
            NOT_SUMMED.contains(field) ? Math::max : Long::sum);
      } else if (field.equals(SLOTS)) {
        slots = Arrays.copyOfRange(bytes, value, at);
      } else {
        addKeys(keyLists.computeIfAbsent(field, _ -> new HashMap<>()), bytes, value, at);
      }
    }
  }

  private static void addKeys(Map<String, Long> keys, byte[] bytes, int from, int to) {
    for (int at = ReplyBytes.afterLine(bytes, from); at < to; ) {
      int value = ReplyScanner.endOf(bytes, at);
      keys.merge(ReplyBytes.textOf(bytes, at), ReplyBytes.numberOf(bytes, value), Long::sum);
      at = ReplyScanner.endOf(bytes, value);
    }
  }

  @Override
  void finish(ReplyBuffer out) {
    if (fields.isEmpty()) {
      out.nullBulk();
      return;
    }
    fields.remove(ProxyCommands.HOT_KEY_COUNT);
    out.array(1);
    out.map(fields.size());
    for (String field : fields) {
      out.bulk(field);
      if (numbers.containsKey(field)) {
        out.integer(numbers.get(field));
      } else if (field.equals(SLOTS)) {
        out.raw(slots);
      } else {
        writeKeys(keyLists.get(field), out);
      }
    }
  }

  private void writeKeys(Map<String, Long> keys, ReplyBuffer out) {
    int count =
        (int)
            Math.min(
                keys.size(), numbers.getOrDefault(ProxyCommands.HOT_KEY_COUNT, Long.MAX_VALUE));
    out.array(2 * count);
    keys.entrySet().stream()
        .sorted(Map.Entry.<String, Long>comparingByValue().reversed())
        .limit(count)
        .forEach(each -> {
          out.bulk(RespArrayBuilder.bytes(each.getKey()));
          out.integer(each.getValue());
        });
  }
}
