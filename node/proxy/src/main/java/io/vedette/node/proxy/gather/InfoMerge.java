package io.vedette.node.proxy.gather;

import io.vedette.protocol.stats.HumanSize;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Merges the INFO output of several shards. Counts and sizes are summed, ratios and percentages are
 * averaged, and {@code key=value} lists are merged value by value. Values that the shards have in
 * common, such as the version, are kept.
 */
public final class InfoMerge {
  /**
   * Fields that are merged by taking the maximum: flags, times, peaks, and counts of things that
   * every shard has a copy of.
   */
  private static final Set<String> GREATEST =
      Set.of(
          "arch_bits",
          "hz",
          "configured_hz",
          "lru_clock",
          "loading",
          "async_loading",
          "total_system_memory",
          "maxclients",
          "aof_enabled",
          "aof_rewrite_in_progress",
          "aof_rewrite_scheduled",
          "rdb_bgsave_in_progress",
          "repl_backlog_active",
          "rdb_last_bgsave_time_sec",
          "rdb_current_bgsave_time_sec",
          "aof_last_rewrite_time_sec",
          "aof_current_rewrite_time_sec",
          "server_time_usec",
          "instantaneous_eventloop_duration_usec",
          "client_recent_max_input_buffer",
          "client_recent_max_output_buffer",
          "confirm_fallback_active",
          "confirm_master_alone",
          "confirm_from_memory",
          "loading_start_time",
          "loading_eta_seconds",
          "aof_rewrites_consecutive_failures",
          "current_eviction_exceeded_time",
          "latest_fork_usec",
          "number_of_cached_scripts",
          "number_of_functions",
          "number_of_libraries",
          "pubsub_patterns",
          "tracking_total_prefixes");

  /** Fields that describe a node's process. They count once, however many masters it hosts. */
  private static final Set<String> PER_NODE =
      Set.of(
          "maxmemory",
          "used_memory_rss",
          "allocator_allocated",
          "allocator_active",
          "allocator_resident",
          "allocator_frag_bytes",
          "rss_overhead_bytes",
          "mem_fragmentation_bytes",
          "mem_uncounted",
          "mem_capacity",
          "used_cpu_sys",
          "used_cpu_user",
          "used_cpu_sys_main_thread",
          "used_cpu_user_main_thread");

  /** The database is only saved as of its oldest file. */
  static final String LAST_SAVE = "rdb_last_save_time";

  /**
   * Stands for {@link #LAST_SAVE} on a master that has yet to finish its part of a {@link
   * DatabaseSave}.
   */
  private static final String HELD_LAST_SAVE = "rdb_last_database_save_time";

  private static final String HUMAN = "_human";
  private static final Pattern WHOLE = Pattern.compile("-?\\d{1,18}");
  private static final Pattern MEASURE = Pattern.compile("-?\\d{1,15}\\.\\d{1,6}%?");

  private final Map<String, Map<String, String>> sections = new LinkedHashMap<>();
  private final Set<String> nodes = new HashSet<>();
  private int shards;

  /** Adds the INFO output of one shard's master, which runs on the named node. */
  public void add(String node, String info) {
    shards++;
    boolean isNewNode = nodes.add(node);
    Map<String, String> section = new LinkedHashMap<>();
    for (String line : info.split("\r\n")) {
      int colon = line.indexOf(':');
      if (line.startsWith("# ")) {
        section = sections.computeIfAbsent(line.substring(2), _ -> new LinkedHashMap<>());
      } else if (colon > 0) {
        String name = line.startsWith(HELD_LAST_SAVE) ? LAST_SAVE : line.substring(0, colon);
        if (isNewNode || !PER_NODE.contains(name) && !name.startsWith("mem_ledger_")) {
          section.merge(name, line.substring(colon + 1), (a, b) -> merged(name, a, b));
        }
      }
    }
  }

  /** Returns the sections and their fields in order. The caller may modify them. */
  public Map<String, Map<String, String>> sections() {
    for (Map<String, String> section : sections.values()) {
      section.replaceAll((name, value) ->
          name.endsWith(HUMAN)
              ? HumanSize.of(
                  Long.parseLong(section.get(name.substring(0, name.length() - HUMAN.length()))))
              : value);
    }
    return sections;
  }

  /** Formats sections as INFO output. */
  public static String text(Map<String, ? extends Map<String, ?>> sections) {
    StringBuilder text = new StringBuilder();
    sections.forEach((title, fields) -> {
      text.append(text.isEmpty() ? "# " : "\r\n# ").append(title).append("\r\n");
      fields.forEach((name, value) -> text.append(name).append(':').append(value).append("\r\n"));
    });
    return text.toString();
  }

  private String merged(String name, String before, String next) {
    boolean areCounts = WHOLE.matcher(before).matches() && WHOLE.matcher(next).matches();
    if (areCounts) {
      long a = Long.parseLong(before);
      long b = Long.parseLong(next);
      if (name.equals(LAST_SAVE)) {
        return Long.toString(Math.min(a, b));
      }
      return Long.toString(GREATEST.contains(name) ? Math.max(a, b) : a + b);
    }
    if (MEASURE.matcher(before).matches() && MEASURE.matcher(next).matches()) {
      return name.startsWith("used_cpu") || name.endsWith("_kbps")
          ? measure(next, number(before) + number(next))
          : measure(next, (number(before) * (shards - 1) + number(next)) / shards);
    }
    if (before.indexOf('=') > 0 && next.indexOf('=') > 0) {
      return pairs(before, next);
    }
    return next.equals("err") ? next : before;
  }

  private static double number(String measure) {
    return Double.parseDouble(measure.replace("%", ""));
  }

  private static String measure(String like, double value) {
    String percent = like.endsWith("%") ? "%" : "";
    int decimals = like.length() - percent.length() - like.indexOf('.') - 1;
    return String.format(Locale.ROOT, "%." + decimals + "f", value) + percent;
  }

  /** Merges lists such as {@code calls=3,usec=10}. Percentiles and means take the maximum. */
  private static String pairs(String before, String next) {
    Map<String, String> all = new LinkedHashMap<>();
    for (String side : new String[] {before, next}) {
      for (String pair : side.split(",")) {
        int equals = pair.indexOf('=');
        all.merge(pair.substring(0, equals), pair.substring(equals + 1), InfoMerge::mergedPair);
      }
    }
    if (all.containsKey("avg_ttl")) {
      all.put("avg_ttl", Long.toString(averageTtl(before, next)));
    }
    if (all.containsKey("usec_per_call")) {
      double calls = Math.max(1, Double.parseDouble(all.get("calls")));
      double micros = Double.parseDouble(all.get("usec"));
      all.put("usec_per_call", String.format(Locale.ROOT, "%.2f", micros / calls));
    }
    StringBuilder text = new StringBuilder();
    all.forEach((key, value) -> text.append(",").append(key).append('=').append(value));
    return text.substring(1);
  }

  private static long averageTtl(String before, String next) {
    long keys = Math.max(1, value(before, "expires") + value(next, "expires"));
    return (value(before, "expires") * value(before, "avg_ttl")
            + value(next, "expires") * value(next, "avg_ttl"))
        / keys;
  }

  private static long value(String pairs, String key) {
    int from = pairs.indexOf(key + '=') + key.length() + 1;
    int end = pairs.indexOf(',', from);
    return Long.parseLong(pairs.substring(from, end < 0 ? pairs.length() : end));
  }

  private static String mergedPair(String a, String b) {
    if (WHOLE.matcher(a).matches() && WHOLE.matcher(b).matches()) {
      return Long.toString(Long.parseLong(a) + Long.parseLong(b));
    }
    return MEASURE.matcher(a).matches() && MEASURE.matcher(b).matches() && number(b) > number(a)
        ? b
        : a;
  }
}
