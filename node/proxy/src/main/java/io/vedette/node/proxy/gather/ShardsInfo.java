package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.Shard;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Builds the INFO reply of the whole database, as if it were one server, from the shards' replies.
 * The proxy's own fields override those of the shards.
 */
final class ShardsInfo extends Gather {
  /**
   * The INFO section that is not merged like the others, because proxy clients must not depend on
   * the shards' replication roles.
   */
  private static final String REPLICATION = "Replication";

  private static final String REPLICAS = "connected_slaves";
  private static final Pattern COUNT = Pattern.compile(REPLICAS + ":(\\d{1,9})");

  /** The replication fields that are aggregated over the shards. */
  private static final List<String> STREAMS =
      List.of(
          "master_repl_offset", "repl_backlog_active", "repl_backlog_size", "repl_backlog_histlen");

  private final InfoMerge merge = new InfoMerge();
  private final Map<String, Map<String, Object>> own;
  private final List<Shard> shards;
  private final boolean needsAllShards;
  private final Set<String> missingShards = new TreeSet<>();
  private int fewestReplicas = Integer.MAX_VALUE;

  /**
   * @param own the proxy's sections by their titles
   */
  ShardsInfo(
      ProxyCore core,
      PendingCommand place,
      Map<String, Map<String, Object>> own,
      boolean needsAllShards) {
    super(core, place, core.routing().shards());
    this.needsAllShards = needsAllShards;
    this.own = own;
    this.shards = core.routing().topology().shards();
  }

  @Override
  boolean isMerged(byte[] bytes, int from) {
    return !needsAllShards;
  }

  @Override
  void merge(int index, byte[] bytes, int from, int to) {
    if (bytes[from] == '-') {
      missingShards.add(shards.get(index).name());
      return;
    }
    int start = afterLine(bytes, from);
    String text = new String(bytes, start, to - start, StandardCharsets.ISO_8859_1);
    merge.add(shards.get(index).master(), text);
    Matcher replicas = COUNT.matcher(text);
    if (replicas.find()) {
      fewestReplicas = Math.min(fewestReplicas, Integer.parseInt(replicas.group(1)));
    }
  }

  @Override
  void finish(ReplyBuffer out) {
    Map<String, Map<String, Object>> all = new LinkedHashMap<>();
    merge.sections().forEach((title, fields) -> all.put(title, new LinkedHashMap<>(fields)));
    // Omit the masters' ports, which do not apply to the proxy.
    all.values().forEach(fields -> fields.keySet().removeIf(name -> name.startsWith("listener")));
    if (!missingShards.isEmpty()) {
      // A missing shard may not have saved.
      all.values().forEach(fields -> fields.remove(InfoMerge.LAST_SAVE));
    }
    Map<String, Object> streams = all.remove(REPLICATION);
    own.forEach(
        (title, fields) -> all.computeIfAbsent(title, _ -> new LinkedHashMap<>()).putAll(fields));
    if (streams != null && all.containsKey(REPLICATION)) {
      all.get(REPLICATION).put(REPLICAS, fewestReplicas);
      STREAMS.forEach(name -> all.get(REPLICATION).computeIfAbsent(name, streams::get));
    }
    if (!missingShards.isEmpty()) {
      all.put("Incomplete", Map.of("missing_shards", String.join(" ", missingShards)));
    }
    out.verbatim(InfoMerge.text(all));
  }
}
