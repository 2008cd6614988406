package io.vedette.node.metrics;

import io.vedette.node.engine.runtime.BackgroundScheduler;
import io.vedette.node.stats.RecentStats;
import io.vedette.node.stats.SlowCommand;
import io.vedette.protocol.resp.EscapedText;
import io.vedette.runtime.json.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * Formats a node's memory use, recent traffic and slow commands as JSON for the dashboard. Later
 * releases may add fields.
 */
public final class NodeStatsJson {
  private NodeStatsJson() {}

  /** Returns the memory use, free disk space and recent traffic. */
  public static String of(List<CopyStatsSnapshot> copies, DiskSpaceHistory disk, int httpPort) {
    Map<String, Object> json = new LinkedHashMap<>();
    json.put("httpPort", httpPort);
    json.put("usedBytes", sum(copies, "used_memory"));
    json.put("maxBytes", ofProcess(copies, "maxmemory"));
    json.put("limitBytes", ofProcess(copies, "memory_limit"));
    json.put("disk", disk.toJson());
    json.put("residentBytes", ofProcess(copies, "used_memory_rss"));
    json.put("machineBytes", ofProcess(copies, "total_system_memory"));
    json.put("evictedKeys", sum(copies, "evicted_keys"));
    json.put("everyMs", RecentStats.EVERY_MS);
    json.put("reads", recent(copies, RecentStats.Measure.READS));
    json.put("writes", recent(copies, RecentStats.Measure.WRITES));
    json.put("received", recent(copies, RecentStats.Measure.RECEIVED_BYTES));
    json.put("sent", recent(copies, RecentStats.Measure.SENT_BYTES));
    json.put("hits", recent(copies, RecentStats.Measure.HITS));
    json.put("misses", recent(copies, RecentStats.Measure.MISSES));
    json.put("evictions", recent(copies, RecentStats.Measure.EVICTIONS));
    json.put("memoryBytes", recent(copies, RecentStats.Measure.MEMORY_BYTES));
    Map<String, Object> byShard = new LinkedHashMap<>();
    for (CopyStatsSnapshot copy : copies) {
      byShard.put(
          copy.shard(),
          Map.of(
              "usedBytes",
              (long) copy.number("used_memory"),
              "keys",
              copy.databases().stream().mapToLong(database -> database.keys()).sum(),
              "clients",
              (long) copy.number("connected_clients"),
              "perSecond",
              (long) copy.number("instantaneous_ops_per_sec"),
              "lostWrites",
              (long) copy.number("lost_writes"),
              "confirmsLess",
              copy.number("confirm_fallback_active") > 0,
              "isAlone",
              copy.number("confirm_master_alone") > 0,
              "verifiedAtMs",
              1000 * (long) copy.number("verify_last_time"),
              "backlogMs",
              backlogs(copy)));
    }
    json.put("copies", byShard);
    return Json.write(json);
  }

  private static Map<String, Object> backlogs(CopyStatsSnapshot copy) {
    Map<String, Object> backlogs = new LinkedHashMap<>();
    for (BackgroundScheduler.Kind kind : BackgroundScheduler.Kind.values()) {
      if (copy.number(kind.infoField()) > 0) {
        backlogs.put(kind.label(), (long) copy.number(kind.infoField()));
      }
    }
    return backlogs;
  }

  private static long ofProcess(List<CopyStatsSnapshot> copies, String statName) {
    return copies.isEmpty() ? 0 : (long) copies.getFirst().number(statName);
  }

  private static long sum(List<CopyStatsSnapshot> copies, String statName) {
    return (long) copies.stream().mapToDouble(copy -> copy.number(statName)).sum();
  }

  private static List<Long> recent(List<CopyStatsSnapshot> copies, RecentStats.Measure measure) {
    long[] sums = new long[RecentStats.POINTS];
    for (CopyStatsSnapshot copy : copies) {
      long[] points = copy.recent().getOrDefault(measure, sums);
      for (int i = 0; i < sums.length && points != sums; i++) {
        sums[i] += points[i];
      }
    }
    return Arrays.stream(sums).boxed().toList();
  }

  /** Returns the slow commands and the hot keys, which need the same permission. */
  public static String slowCommands(List<CopyStatsSnapshot> copies) {
    List<Object> commands = new ArrayList<>();
    for (CopyStatsSnapshot copy : copies) {
      for (SlowCommand entry : copy.slowCommands()) {
        Map<String, Object> json = new LinkedHashMap<>();
        json.put("shard", copy.shard());
        json.put("id", entry.id());
        json.put("atMs", entry.atSeconds() * 1000);
        json.put("tookMicros", entry.tookMicros());
        json.put("command", words(entry.arguments()));
        json.put("client", entry.clientAddress());
        json.put("clientName", entry.clientName());
        if (entry.waitedFor() != null) {
          json.put("waitedFor", entry.waitedFor().label());
        }
        commands.add(json);
      }
      copy.hotKeys()
          .byCpuMicros()
          .forEach((key, us) -> commands.add(hotKey(copy, key, "cpuMicros", us)));
      copy.hotKeys()
          .byNetBytes()
          .forEach((key, n) -> commands.add(hotKey(copy, key, "netBytes", n)));
    }
    return Json.write(commands);
  }

  private static Object hotKey(CopyStatsSnapshot copy, String key, String measure, long value) {
    return Map.of("shard", copy.shard(), "key", EscapedText.of(key), measure, value);
  }

  /** Formats a command as a user would type it. */
  private static String words(byte[][] arguments) {
    return Arrays.stream(arguments)
        .map(bytes -> new String(bytes, StandardCharsets.ISO_8859_1))
        .map(EscapedText::of)
        .collect(Collectors.joining(" "));
  }
}
