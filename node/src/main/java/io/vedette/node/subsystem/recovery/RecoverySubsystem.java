package io.vedette.node.subsystem.recovery;

import io.vedette.node.engine.CopyDescriptor;
import io.vedette.node.engine.CopyHost;
import io.vedette.node.engine.CopyStartup;
import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.ReloadableFiles;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.stats.InfoSection;
import io.vedette.node.stats.StatsSink;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.file.DiskStep;
import java.io.IOException;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Loads a shard copy's data files at startup, if there are any, and then starts the other
 * subsystems. While the copy serves, it periodically logs the totals of dropped data.
 */
public final class RecoverySubsystem
    implements Subsystem, CopyStartup, ReloadableFiles, LoadingState.Listener {
  /** The delay per loaded key in microseconds, for testing slow loads. */
  static final Directive<Integer> KEY_LOAD_DELAY =
      Directive.integer("key-load-delay", 0, 0, Integer.MAX_VALUE).unlisted();

  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(List.of(KEY_LOAD_DELAY));

  private static final Logger LOG = LoggerFactory.getLogger("Server");
  private static final long DROPPED_FLUSH_PERIOD_MS = 60_000;

  private final ShardCopyContext copy;
  private final CopyDescriptor descriptor;
  private final CopyHost host;
  private final LoadingState loading;
  private Consumer<RecoveredState> onLoaded;

  /** Null in a standalone server, which has no slots. */
  private DataFileGuard guard;

  /** Null in a standalone server, and once the copy has started. */
  private Consumer<String> damageHandler;

  private DiskStep fileLock = DiskStep.NONE;
  private long startedAtMs;
  private long droppedFlushedMs;

  /**
   * Creates the subsystem.
   *
   * @param loader replaces the actor that reads the files, if present
   */
  public RecoverySubsystem(
      ShardCopyContext copy,
      CopyDescriptor descriptor,
      CopyHost host,
      Optional<LoadingState.Port> loader) {
    this.copy = copy;
    this.descriptor = descriptor;
    this.host = host;
    this.loading = new LoadingState(loader.orElse(this::load));
    copy.messages().register(LoadEvent.class, loading::on);
  }

  public LoadingState loading() {
    return loading;
  }

  /** Sets the check that a cluster member's files must pass at startup. */
  public void setGuard(DataFileGuard guard) {
    this.guard = guard;
  }

  /**
   * Lets a cluster member start without its files if they are damaged. The handler gets the reason.
   */
  public void setDamageHandler(Consumer<String> handler) {
    damageHandler = handler;
  }

  /** Sets the step that keeps other processes away from the files. Its failure stops the start. */
  public void setFileLock(DiskStep lock) {
    fileLock = lock;
  }

  private void load(LoadRequest request) {
    LoaderActor.start(copy.ports(), request);
  }

  @Override
  public void begin() {
    droppedFlushedMs = copy.clock().monotonicMs();
    try {
      fileLock.run();
    } catch (IOException e) {
      failed(e.getMessage());
      return;
    }
    Optional<LoadRequest> request = findFiles();
    if (request.isEmpty()) {
      startSubsystems(Optional.empty());
      return;
    }
    beginLoad(
        request.get(),
        data -> {
          if (guard == null || guard.admit(request.get().files().loadedFrom(data), data)) {
            startSubsystems(Optional.of(data));
          }
        });
  }

  @Override
  public boolean hasFiles() {
    return findFiles().isPresent();
  }

  private Optional<LoadRequest> findFiles() {
    return CopyRecovery.files(
        descriptor.directory(), copy.settings().config(), descriptor.isMember());
  }

  @Override
  public boolean loadFiles(Consumer<RecoveredState> then) {
    Optional<LoadRequest> files = findFiles();
    files.ifPresent(request -> beginLoad(request, then));
    return files.isPresent();
  }

  private void beginLoad(LoadRequest request, Consumer<RecoveredState> then) {
    startedAtMs = copy.clock().monotonicMs();
    onLoaded = then;
    loading.begin(request, this, copy.clock().wallMs());
  }

  private void startSubsystems(Optional<RecoveredState> data) {
    damageHandler = null;
    copy.subsystems().forEach(subsystem -> subsystem.onStart(data));
    host.onServing();
  }

  @Override
  public void loaded(RecoveredState recovered) {
    copy.keyspace().adopt(recovered.keyspace());
    long tookMs = copy.clock().monotonicMs() - startedAtMs;
    LOG.info(
        "DB loaded from {}: {}.{} seconds, keys loaded: {}",
        recovered.source(),
        tookMs / 1000,
        String.format(Locale.ROOT, "%03d", tookMs % 1000),
        copy.keyspace().size());
    onLoaded.accept(recovered);
  }

  @Override
  public void failed(String reason) {
    host.fail(reason);
  }

  @Override
  public void damaged(String reason) {
    if (damageHandler == null) {
      failed(reason);
    } else {
      damageHandler.accept(reason);
      startSubsystems(Optional.empty());
    }
  }

  @Override
  public void warned(String text) {
    LOG.warn("{}", text);
  }

  @Override
  public void tick() {
    long nowMs = copy.clock().monotonicMs();
    if (nowMs - droppedFlushedMs >= DROPPED_FLUSH_PERIOD_MS) {
      droppedFlushedMs = nowMs;
      copy.keyspace().dropped().flush();
    }
  }

  @Override
  public void reportStats(InfoSection section, StatsSink out) {
    if (section == InfoSection.PERSISTENCE) {
      out.count("module_fork_in_progress", 0).count("module_fork_last_cow_size", 0);
      loading.report(out, copy.clock().wallMs());
    }
  }
}
