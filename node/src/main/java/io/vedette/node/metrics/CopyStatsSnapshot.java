package io.vedette.node.metrics;

import io.vedette.http.metrics.FamilyLatencies;
import io.vedette.node.stats.CommandStats;
import io.vedette.node.stats.HotKeys;
import io.vedette.node.stats.KeyCount;
import io.vedette.node.stats.RecentStats;
import io.vedette.node.stats.ReplicaPosition;
import io.vedette.node.stats.SlowCommand;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.stats.LatencyHistograms;
import io.vedette.store.client.SlowReport;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/**
 * A snapshot of all statistics of a shard copy. It is filled on the shard's thread and can then be
 * handed to any other thread.
 */
public final class CopyStatsSnapshot implements StatsSink {
  /** A snapshot has this many of the latest slow commands. */
  private static final int SLOW_COMMANDS = 20;

  /** It also has this many older stalls, which shorter commands would otherwise soon hide. */
  private static final int OLDER_STALLS = 3;

  private final String shard;
  private final Map<String, Double> numbers = new HashMap<>();
  private final Map<String, String> texts = new HashMap<>();
  private final Map<String, Long> errors = new TreeMap<>();
  private final List<CommandStats> commands = new ArrayList<>();
  private final List<KeyCount> databases = new ArrayList<>();
  private final List<ReplicaPosition> replicas = new ArrayList<>();
  private final FamilyLatencies times = new FamilyLatencies();
  private final List<SlowCommand> slowCommands = new ArrayList<>();
  private final Map<RecentStats.Measure, long[]> recent = new EnumMap<>(RecentStats.Measure.class);
  private HotKeys hotKeys = HotKeys.NONE;

  /**
   * @param shard the shard's name; empty for a standalone server
   */
  public CopyStatsSnapshot(String shard) {
    this.shard = shard;
  }

  @Override
  public CopyStatsSnapshot count(String name, long value) {
    numbers.put(name, (double) value);
    return this;
  }

  @Override
  public CopyStatsSnapshot measure(String name, double value, int decimals) {
    numbers.put(name, value);
    return this;
  }

  @Override
  public CopyStatsSnapshot metricOnly(String name, double value) {
    numbers.put(name, value);
    return this;
  }

  @Override
  public CopyStatsSnapshot text(String name, String value) {
    texts.put(name, value);
    return this;
  }

  @Override
  public void command(CommandStats use) {
    commands.add(use);
    times.took(use.spec(), use.nanos());
  }

  @Override
  public void latency(CommandSpec spec, LatencyHistograms calls, Supplier<String> percentiles) {
    times.count(spec, calls);
  }

  @Override
  public void error(String code, long count) {
    errors.put(code, count);
  }

  @Override
  public void database(KeyCount keys) {
    databases.add(keys);
  }

  @Override
  public void replica(int index, ReplicaPosition place) {
    replicas.add(place);
  }

  @Override
  public void slow(Iterable<SlowCommand> latest) {
    for (SlowCommand entry : latest) {
      boolean isStall = entry.waitedFor() == null && entry.tookMicros() >= SlowReport.STALL_MICROS;
      if (slowCommands.size() < SLOW_COMMANDS + (isStall ? OLDER_STALLS : 0)) {
        slowCommands.add(entry);
      }
    }
  }

  @Override
  public void hotKeys(Supplier<HotKeys> results) {
    hotKeys = results.get();
  }

  HotKeys hotKeys() {
    return hotKeys;
  }

  @Override
  public void recent(RecentStats use) {
    for (RecentStats.Measure measure : RecentStats.Measure.values()) {
      recent.put(measure, use.points(measure));
    }
  }

  public String shard() {
    return shard;
  }

  /** Returns a numeric INFO field; 0 if it was not reported. */
  public double number(String name) {
    return numbers.getOrDefault(name, 0.0);
  }

  public boolean has(String name) {
    return numbers.containsKey(name);
  }

  /** Returns a text INFO field; empty if it was not reported. */
  public String text(String name) {
    return texts.getOrDefault(name, "");
  }

  public boolean isMaster() {
    return text("role").equals("master");
  }

  /** Returns why the copy cannot serve reads in its role; empty if it can. */
  public Optional<CopyProblem> problem() {
    if (number("files_damaged") != 0) {
      return Optional.of(CopyProblem.FILES_DAMAGED);
    }
    if (number("loading") != 0) {
      return Optional.of(CopyProblem.LOADING);
    }

    if (isMaster()) {
      return number("has_lease") == 0 ? Optional.of(CopyProblem.NO_LEASE) : Optional.empty();
    }
    return text("master_link_status").equals("up")
        ? Optional.empty()
        : Optional.of(CopyProblem.NO_LINK);
  }

  /** Commands that were called or refused. */
  public List<CommandStats> commands() {
    return commands;
  }

  /** Numbered databases that have keys. */
  public List<KeyCount> databases() {
    return databases;
  }

  public List<ReplicaPosition> replicas() {
    return replicas;
  }

  /** Returns the number of error replies by error prefix. */
  public Map<String, Long> errors() {
    return errors;
  }

  /** Returns the recent slow commands, newest first. */
  List<SlowCommand> slowCommands() {
    return slowCommands;
  }

  /** Returns the traffic of the last hour; empty if it was not reported. */
  Map<RecentStats.Measure, long[]> recent() {
    return recent;
  }

  FamilyLatencies times() {
    return times;
  }
}
