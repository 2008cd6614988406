package io.vedette.node.subsystem.memory;

import io.vedette.node.stats.ProcessInfo;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.table.Entry;
import java.util.List;
import java.util.function.Supplier;

/** Implements MEMORY, with Redis's field names where they apply. */
public final class MemoryCommands {
  public static final List<String> HELP =
      List.of(
          "DOCTOR",
          "    Report memory problems and suggest fixes.",
          "MALLOC-STATS",
          "    Return JVM memory pool and garbage collector statistics.",
          "PURGE",
          "    Start a garbage collection in the background.",
          "STATS",
          "    Return memory usage statistics, in bytes.",
          "USAGE <key> [SAMPLES <count>]",
          "    Return the heap bytes used by a key and its value. The size is updated as the value",
          "    changes, so SAMPLES is ignored.");

  private static final int KEY = 2;
  private static final int FIRST_OPTION = 3;
  private static final int FIELDS = 27;

  private final ProcessInfo process;
  private final Supplier<MemoryStats> memoryStats;

  private MemoryCommands(ProcessInfo process, Supplier<MemoryStats> memoryStats) {
    this.process = process;
    this.memoryStats = memoryStats;
  }

  static void register(Commands commands, ProcessInfo process, Supplier<MemoryStats> memoryStats) {
    MemoryCommands own = new MemoryCommands(process, memoryStats);
    commands
        .register("memory|usage", MemoryCommands::usage)
        .register("memory|stats", own::stats)
        .register("memory|doctor", x -> x.reply().verbatim(MemoryDoctor.report(memoryStats.get())))
        .register("memory|malloc-stats", x -> x.reply().verbatim(process.heapReport()))
        .register("memory|purge", own::purge)
        .register("memory|help", HelpText.handler(HELP.toArray(String[]::new)));
  }

  private static void usage(Execution x) {
    for (int i = FIRST_OPTION; i < x.argumentCount(); i += 2) {
      boolean sampled = x.is(i, "SAMPLES") && i + 1 < x.argumentCount();
      if (!sampled || x.integer(i + 1) < 0) {
        throw CommandError.SYNTAX;
      }
    }
    Object entry = x.db().peek(x.bytes(), x.offset(KEY), x.length(KEY));
    if (entry == null) {
      x.reply().nullBulk();
    } else {
      x.reply().integer(Entry.memoryBytesWithSlot(entry));
    }
  }

  private void purge(Execution x) {
    process.collect();
    x.reply().ok();
  }

  private void stats(Execution x) {
    MemoryStats current = memoryStats.get();
    ReplyBuffer out = x.reply();
    List<Database> databases = x.keyspace().nonEmpty();
    out.map(FIELDS + databases.size());
    field(out, "peak.allocated", current.peak());
    field(out, "total.allocated", current.used());
    field(out, "startup.allocated", current.startup());
    field(out, "replication.backlog", current.backlog());
    field(out, "clients.slaves", current.replicas());
    field(out, "clients.normal", current.clients());
    field(out, "cluster.links", 0);
    field(out, "aof.buffer", current.aofBuffer());
    field(out, "lua.caches", x.keyspace().scripts().sourceBytes());
    field(out, "functions.caches", x.keyspace().libraries().sourceBytes());
    for (Database database : databases) {
      out.bulk("db." + database.index());
      out.map(3);
      field(out, "overhead.hashtable.main", x.keyspace().tableBytes(database.index()));
      // Expiry times are stored in the entries, not in a separate table.
      field(out, "overhead.hashtable.expires", 0);
      field(out, "overhead.hashtable.slot-to-keys", 0);
    }
    long total = current.used();
    field(out, "overhead.total", current.overhead());
    field(out, "keys.count", current.keys());
    long net = Math.max(0, total - current.startup());
    field(out, "keys.bytes-per-key", current.keys() == 0 ? 0 : current.dataset() / current.keys());
    field(out, "dataset.bytes", current.dataset());
    field(out, "dataset.percentage", 100 * MemoryStats.ratio(current.dataset(), net));
    field(out, "peak.percentage", 100 * MemoryStats.ratio(total, current.peak()));
    field(out, "allocator.allocated", total);
    field(out, "allocator.active", current.committed());
    field(out, "allocator.resident", current.committed());
    field(out, "allocator-fragmentation.ratio", MemoryStats.ratio(current.committed(), total));
    field(out, "allocator-fragmentation.bytes", current.committed() - total);
    // The committed heap counts as resident.
    field(out, "allocator-rss.ratio", 1.0);
    field(out, "allocator-rss.bytes", 0);
    field(out, "rss-overhead.ratio", MemoryStats.ratio(current.resident(), current.committed()));
    field(out, "rss-overhead.bytes", current.resident() - current.committed());
    field(out, "fragmentation", MemoryStats.ratio(current.resident(), total));
    field(out, "fragmentation.bytes", current.resident() - total);
  }

  private static void field(ReplyBuffer out, String name, long value) {
    out.bulk(name);
    out.integer(value);
  }

  private static void field(ReplyBuffer out, String name, double value) {
    out.bulk(name);
    out.doubleText(Double.toString(value));
  }
}
