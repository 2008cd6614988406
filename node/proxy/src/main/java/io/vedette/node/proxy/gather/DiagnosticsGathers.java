package io.vedette.node.proxy.gather;

import static io.vedette.node.proxy.upstream.codec.ReplyBytes.afterLine;
import static io.vedette.node.proxy.upstream.codec.ReplyBytes.numberOf;

import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.IntStream;

/** Merges the shards' replies to ACL LOG, SLOWLOG and LATENCY. */
final class DiagnosticsGathers {
  private static final int DEFAULT_COUNT = 10;

  private DiagnosticsGathers() {}

  /** Merges the shards' arrays of entries, ordered by timestamp. */
  private abstract static class ByTime extends Gather {
    private record Timed(long time, byte[] entry) {}

    private final List<Timed> entries = new ArrayList<>();
    private final boolean latestFirst;
    private final long maximum;

    ByTime(ProxyCore core, PendingCommand place, int parts, boolean latestFirst, long maximum) {
      super(core, place, parts);
      this.latestFirst = latestFirst;
      this.maximum = maximum;
    }

    /** Returns the timestamp of the entry between {@code firstElement} and {@code end}. */
    abstract long timeOf(byte[] bytes, int firstElement, int end);

    @Override
    final void merge(int index, byte[] bytes, int from, int to) {
      int at = afterLine(bytes, from);
      ReplyScanner scanner = new ReplyScanner();
      try {
        while (at < to) {
          int end = scanner.scan(bytes, at, to);
          if (end < 0) {
            throw new IllegalStateException("incomplete reply from an upstream connection");
          }
          entries.add(
              new Timed(
                  timeOf(bytes, afterLine(bytes, at), end), Arrays.copyOfRange(bytes, at, end)));
          at = end;
        }
      } catch (ProtocolException e) {
        throw new IllegalStateException(
            "cannot parse a reply that the upstream connection has already validated", e);
      }
    }

    @Override
    final void finish(ReplyBuffer out) {
      entries.sort(Comparator.comparingLong(Timed::time).reversed());
      int shown = (int) Math.min(maximum, entries.size());
      out.array(shown);
      List<Timed> latest = entries.subList(0, shown);
      (latestFirst ? latest : latest.reversed()).forEach(timed -> out.raw(timed.entry()));
    }
  }

  /** Returns the requested number of entries. The shards reject an invalid count. */
  private static long wanted(CommandBatch batch, int command) {
    if (batch.argumentCount(command) < 3) {
      return DEFAULT_COUNT;
    }
    int offset = batch.offset(command, 2);
    int length = batch.length(command, 2);
    boolean isNumber = Decimal.isLong(batch.bytes(), offset, length);
    return isNumber ? Decimal.parse(batch.bytes(), offset, length) : 0;
  }

  /** Merges ACL LOG. Entry IDs are unique only within one shard or the proxy. */
  static final class Refusals extends ByTime {
    Refusals(ProxyCore core, PendingCommand place, int parts, CommandBatch batch, int command) {
      super(core, place, parts, true, Math.max(0, wanted(batch, command)));
    }

    /** Returns an entry's timestamp, which is its last element. */
    @Override
    long timeOf(byte[] bytes, int firstElement, int end) {
      int at = end;
      do {
        at--;
      } while (bytes[at] != ':');
      return numberOf(bytes, at);
    }
  }

  /**
   * Merges SLOWLOG GET and COMMANDLOG GET, keeping the latest entries. Entry IDs are unique only
   * within a shard.
   */
  static final class Slowest extends ByTime {
    Slowest(ProxyCore core, PendingCommand place, int parts, CommandBatch batch, int command) {
      super(core, place, parts, true, maximum(wanted(batch, command)));
    }

    private static long maximum(long count) {
      return count < 0 ? Long.MAX_VALUE : count;
    }

    @Override
    long timeOf(byte[] bytes, int firstElement, int end) {
      return numberOf(bytes, afterLine(bytes, firstElement));
    }
  }

  /** Merges LATENCY HISTORY, keeping as many samples as one server does. */
  static final class Samples extends ByTime {
    private static final int MAX_SAMPLES = 160;

    Samples(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts, false, MAX_SAMPLES);
    }

    @Override
    long timeOf(byte[] bytes, int firstElement, int end) {
      return numberOf(bytes, firstElement);
    }
  }

  /** Merges LATENCY DOCTOR: each distinct report, below the names of the shards that gave it. */
  static final class Reports extends Gather {
    private static final String VERBATIM_FORMAT = "txt:";

    private final List<String> shards;
    private final String[] reports;

    Reports(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
      shards = IntStream.range(0, parts).mapToObj(index -> core.shard(index).name()).toList();
      reports = new String[parts];
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      String text = ReplyBytes.textOf(bytes, from);
      reports[index] = bytes[from] == '=' ? text.substring(VERBATIM_FORMAT.length()) : text;
    }

    @Override
    void finish(ReplyBuffer out) {
      Map<String, StringJoiner> sections = new LinkedHashMap<>();
      for (int i = 0; i < reports.length; i++) {
        sections
            .computeIfAbsent(reports[i], report -> new StringJoiner(", ", "", ":\n" + report))
            .add(shards.get(i));
      }
      out.verbatim(String.join("\n", sections.values().stream().map(Object::toString).toList()));
    }
  }

  /** Merges LATENCY LATEST: every event of any shard, with its latest and its worst sample. */
  static final class Events extends Gather {
    private record Event(long time, long latestMs, long worstMs) {
      Event and(Event other) {
        Event later = other.time > time ? other : this;
        return new Event(later.time, later.latestMs, Math.max(worstMs, other.worstMs));
      }
    }

    private final Map<String, Event> events = new TreeMap<>();

    Events(ProxyCore core, PendingCommand place, int parts) {
      super(core, place, parts);
    }

    @Override
    void merge(int index, byte[] bytes, int from, int to) {
      int at = afterLine(bytes, from);
      while (at < to) {
        int name = afterLine(bytes, at);
        int time = ReplyScanner.endOf(bytes, name);
        int latest = afterLine(bytes, time);
        int worst = afterLine(bytes, latest);
        events.merge(
            ReplyBytes.textOf(bytes, name),
            new Event(numberOf(bytes, time), numberOf(bytes, latest), numberOf(bytes, worst)),
            Event::and);
        at = afterLine(bytes, worst);
      }
    }

    @Override
    void finish(ReplyBuffer out) {
      out.array(events.size());
      events.forEach((name, event) -> {
        out.array(4);
        out.bulk(name);
        out.integer(event.time());
        out.integer(event.latestMs());
        out.integer(event.worstMs());
      });
    }
  }
}
