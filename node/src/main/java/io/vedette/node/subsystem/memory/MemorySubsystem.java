package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.engine.runtime.TickPacer;
import io.vedette.node.machine.MappingLimit;
import io.vedette.node.machine.ProcessMemory;
import io.vedette.node.metrics.JvmProcessInfo;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.node.stats.StatsSink;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.memory.HeapCapacity;
import io.vedette.runtime.memory.MemoryBudgets;
import io.vedette.runtime.memory.MemoryLedger;
import io.vedette.runtime.service.ProcessTitle;
import io.vedette.store.keyspace.LazyFree;
import io.vedette.store.keyspace.eviction.Eviction;
import io.vedette.store.keyspace.eviction.EvictionPolicy;
import io.vedette.store.keyspace.table.AccessClock;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.slf4j.LoggerFactory;

/**
 * Applies the {@code maxmemory} and eviction settings to a shard copy and reports its memory
 * statistics.
 */
public final class MemorySubsystem implements Subsystem {
  private static final Directive<Long> MAXMEMORY =
      Directive.memory("maxmemory", 0, 0, Long.MAX_VALUE);
  public static final Directive<EvictionPolicy> POLICY =
      Directive.choice("maxmemory-policy", EvictionPolicy.NOEVICTION);
  private static final Directive<Integer> SAMPLES =
      Directive.integer("maxmemory-samples", Eviction.DEFAULT_SAMPLES, 1, 64);
  private static final Directive<Integer> TENACITY =
      Directive.integer("maxmemory-eviction-tenacity", 10, 0, 100);
  private static final Directive<Integer> LFU_LOG_FACTOR =
      Directive.integer("lfu-log-factor", AccessClock.DEFAULT_LOG_FACTOR, 0, Integer.MAX_VALUE);
  private static final Directive<Integer> LFU_DECAY_TIME =
      Directive.integer("lfu-decay-time", AccessClock.DEFAULT_DECAY_MINUTES, 0, Integer.MAX_VALUE);
  private static final Directive<ClientMemoryLimit> MAXMEMORY_CLIENTS =
      Directive.of("maxmemory-clients", new ClientMemoryLimit.Type(), ClientMemoryLimit.NONE);
  private static final Directive<Boolean> REPLICA_IGNORE_MAXMEMORY =
      Directive.yesNo("replica-ignore-maxmemory", true).alias("slave-ignore-maxmemory");
  private static final Directive<Boolean> LAZYFREE_LAZY_EVICTION =
      Directive.yesNo("lazyfree-lazy-eviction", false);
  private static final Directive<Boolean> LAZYFREE_LAZY_EXPIRE =
      Directive.yesNo("lazyfree-lazy-expire", false);
  private static final Directive<Boolean> LAZYFREE_LAZY_SERVER_DEL =
      Directive.yesNo("lazyfree-lazy-server-del", false);

  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(
          List.of(
              MAXMEMORY,
              POLICY,
              SAMPLES,
              TENACITY,
              LFU_LOG_FACTOR,
              LFU_DECAY_TIME,
              MAXMEMORY_CLIENTS,
              REPLICA_IGNORE_MAXMEMORY,
              LAZYFREE_LAZY_EVICTION,
              LAZYFREE_LAZY_EXPIRE,
              LAZYFREE_LAZY_SERVER_DEL),
          MemoryInfo.METRICS);

  /** Starts managing the memory of this process, and returns the share of its copies. */
  public static MemoryShare ofThisProcess(ConfigSet config) {
    HeapCapacity maxHeap = new HeapCapacity(Runtime.getRuntime().maxMemory());
    boolean isHostSized = Boolean.getBoolean(HeapCapacity.HOST_PROPERTY);
    boolean isLimited = MemoryBudgets.LIMIT_BYTES > 0;
    HeapBudget budget =
        isHostSized || isLimited
            ? HeapBudget.following(config.get(MAXMEMORY), HeapCapacity.OF_THIS_PROCESS, maxHeap)
            : HeapBudget.fixed(maxHeap);
    MemoryShare share = new MemoryShare(MemoryLedger.ofProcess(), ProcessMemory.start(), budget);
    MemoryLedger.ofProcess()
        .setHeapRoom(() -> maxHeap.heapBytes() - Runtime.getRuntime().totalMemory());
    followMaxMemory(
        config, share, isHostSized ? "its host's memory" : isLimited ? "its memory limit" : "-Xmx");
    if (isHostSized || isLimited) {
      MappingLimit.check(share.budget().heapBytes());
      config.onChange(MAXMEMORY, _ -> MappingLimit.check(share.budget().heapBytes()));
    }
    return share;
  }

  private static void followMaxMemory(ConfigSet config, MemoryShare share, String maxHeapOrigin) {
    String name = config.matching(List.of("name")).getOrDefault("name", "");
    MaxMemoryCheck check =
        new MaxMemoryCheck(
            name.isEmpty() ? "this server" : ProcessTitle.of("node", name),
            new HeapCapacity(Runtime.getRuntime().maxMemory()),
            maxHeapOrigin,
            () ->
                Math.max(Runtime.getRuntime().totalMemory(), share.ledger().storedBytes())
                    + JvmProcessInfo.availableMemoryBytes());
    check.accept(Math.max(config.get(MAXMEMORY), share.budget().dataBytes()));
    check.findMaxHeapShortage(config.get(MAXMEMORY)).ifPresent(MemorySubsystem::logShortage);
    share.setMaxMemory(config.get(MAXMEMORY));
    config.onRequest(MAXMEMORY, check::require);
    config.onChange(
        MAXMEMORY,
        bytes -> {
          check
              .findShortage(bytes)
              .ifPresentOrElse(MemorySubsystem::logShortage, () -> check.accept(bytes));
          share.setMaxMemory(bytes);
        });
  }

  private static void logShortage(String shortage) {
    LoggerFactory.getLogger("Server").warn("maxmemory is too high: {}", shortage);
  }

  /**
   * Like {@link #ofEmbeddedServer()}, and refuses a {@code maxmemory} that the heap cannot hold.
   */
  public static MemoryShare ofEmbeddedServer(ConfigSet config) {
    MemoryShare share = ofEmbeddedServer();
    followMaxMemory(config, share, "-Xmx");
    return share;
  }

  /** Returns the memory share for an embedded server, whose application manages the heap. */
  public static MemoryShare ofEmbeddedServer() {
    return new MemoryShare(HeapCapacity.OF_THIS_PROCESS, ProcessMemory.unmeasured());
  }

  private final ShardCopyContext copy;
  private final ProcessInfo process;
  private final WriteStream stream;
  private final Durability disk;
  private final BooleanSupplier scriptPaused;
  private final MemorySettings own = new MemorySettings();
  private final MaxMemoryEnforcer limit;

  /**
   * Creates the subsystem.
   *
   * @param scriptPaused whether a script is paused halfway; a supplier because the script engine
   *     depends on this subsystem through the copy's state
   */
  public MemorySubsystem(
      ShardCopyContext copy,
      MemoryShare share,
      ProcessInfo process,
      WriteStream stream,
      Durability disk,
      BooleanSupplier scriptPaused) {
    this.copy = copy;
    this.process = process;
    this.stream = stream;
    this.disk = disk;
    this.scriptPaused = scriptPaused;
    this.limit = new MaxMemoryEnforcer(own, share, copy, stream);
    share.joined();
    copy.stats().recent().setMemoryGauge(limit::usedBytes);
    copy.commands()
        .registerLazily(
            CommandCategory.ADMIN, all -> MemoryCommands.register(all, process, this::memoryStats));
    follow(copy.settings());
  }

  public MaxMemoryEnforcer limit() {
    return limit;
  }

  private MemoryStats memoryStats() {
    return MemoryStats.now(copy, process, stream.log(), disk);
  }

  private void follow(CopySettings settings) {
    AccessClock uses = copy.keyspace().accessClock();
    settings.subscribe(POLICY, limit.eviction()::policy);
    settings.subscribe(SAMPLES, limit.eviction()::samples);
    LazyFree lazyFree = copy.keyspace().lazyFree();
    settings.subscribe(
        List.of(
            TENACITY,
            REPLICA_IGNORE_MAXMEMORY,
            LAZYFREE_LAZY_EVICTION,
            LAZYFREE_LAZY_EXPIRE,
            LAZYFREE_LAZY_SERVER_DEL,
            MAXMEMORY_CLIENTS),
        () -> {
          own.tenacity = settings.get(TENACITY);
          own.replicaIgnores = settings.get(REPLICA_IGNORE_MAXMEMORY);
          own.unlinks = settings.get(LAZYFREE_LAZY_EVICTION);
          lazyFree.expired = settings.get(LAZYFREE_LAZY_EXPIRE);
          lazyFree.byServer = settings.get(LAZYFREE_LAZY_SERVER_DEL);
          own.maxClientBytes = settings.get(MAXMEMORY_CLIENTS).bytes(settings.get(MAXMEMORY));
        });
    settings.subscribe(LFU_LOG_FACTOR, uses::logFactor);
    settings.subscribe(LFU_DECAY_TIME, uses::decayMinutes);
    settings.subscribe(
        MAXMEMORY,
        bytes -> {
          own.maxBytes = bytes;
          own.maxClientBytes = settings.get(MAXMEMORY_CLIENTS).bytes(bytes);
          limit.settingsChanged();
        });
  }

  @Override
  public void tick() {
    if (!scriptPaused.getAsBoolean()) {
      limit.tick();
    }
  }

  @Override
  public Runnable afterMessageHook() {
    return limit::afterMessage;
  }

  @Override
  public long idleUntilMs() {
    return limit.isWithinLimit() ? TickPacer.IDLE : TickPacer.BUSY;
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.MEMORY) {
      MemoryInfo.report(out, memoryStats(), limit, copy.keyspace(), process);
    } else if (section == InfoSection.STATS) {
      MemoryInfo.reportKeyStats(out, copy.keyspace().stats(), copy.stats().expiryMs(), limit);
    }
  }
}
