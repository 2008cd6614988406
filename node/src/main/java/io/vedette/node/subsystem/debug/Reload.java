package io.vedette.node.subsystem.debug;

import io.vedette.node.engine.RecoveredState;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.recovery.LoadRequest;
import io.vedette.node.subsystem.recovery.LoadingState;
import io.vedette.node.subsystem.snapshot.RdbSaver;
import io.vedette.store.keyspace.Keyspace;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Replaces a shard copy's data with the content of its files, in order to test those files. Client
 * commands wait during the reload, and a failed load leaves the data unchanged. Confined to the
 * shard's thread.
 *
 * <p>Expired keys are loaded too, so that their later deletion reaches the replicas.
 */
public final class Reload implements LoadingState.Listener {
  /**
   * What a reload needs from the copy.
   *
   * @param adopt installs the loaded data and returns whether it succeeded
   */
  public record Copy(
      LongSupplier offset, LongSupplier wallMs, Predicate<Keyspace> adopt, Consumer<String> log) {}

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  private final LoadingState loading;
  private final RdbSaver saves;
  private final Durability disk;
  private Copy copy;
  private Supplier<LoadRequest> request;
  private Consumer<Optional<String>> done;

  /** The append-only file must be durable up to here first; -1 if nothing is waited for. */
  private long awaitedOffset = -1;

  public Reload(LoadingState loading, RdbSaver saves, Durability disk) {
    this.loading = loading;
    this.saves = saves;
    this.disk = disk;
  }

  /**
   * Reloads the snapshot.
   *
   * @param save whether to save it first
   * @param whenDone receives the failure reason, if any
   */
  public void fromSnapshot(
      boolean save, Copy into, Supplier<LoadRequest> from, Consumer<Optional<String>> whenDone) {
    begin(into, from, whenDone);
    if (save) {
      saves.foreground(failure -> failure.ifPresentOrElse(this::failed, this::load));
    } else {
      load();
    }
  }

  /**
   * Reloads the append-only file.
   *
   * @param whenDone receives the failure reason, if any
   */
  public void fromAppendOnly(
      Copy into, Supplier<LoadRequest> from, Consumer<Optional<String>> whenDone) {
    begin(into, from, whenDone);
    awaitedOffset = into.offset.getAsLong();
    disk.requestSync(awaitedOffset);
    proceed();
  }

  private void begin(Copy into, Supplier<LoadRequest> from, Consumer<Optional<String>> whenDone) {
    copy = into;
    request = from;
    done = whenDone;
  }

  /** Advances to the next step if possible. Call it after every message. */
  public void proceed() {
    if (awaitedOffset < 0) {
      return;
    }
    if (disk.durableOffset() >= awaitedOffset) {
      awaitedOffset = -1;
      load();
    } else if (disk.writeRefusal() != null) {
      awaitedOffset = -1;
      failed("the append-only file cannot be written");
    }
  }

  private void load() {
    loading.begin(request.get(), this, copy.wallMs.getAsLong());
  }

  /** Whether commands of clients wait. */
  public boolean holdsCommands() {
    return done != null;
  }

  @Override
  public void loaded(RecoveredState recovered) {
    if (!copy.adopt.test(recovered.keyspace())) {
      failed("a key or function library already exists");
      return;
    }
    saves.onLoaded();
    copy.log.accept("DB reloaded from " + recovered.source());
    end(Optional.empty());
  }

  @Override
  public void failed(String reason) {
    copy.log.accept("DB reload failed: " + reason);
    end(Optional.of(reason));
  }

  private void end(Optional<String> failure) {
    Consumer<Optional<String>> completionCallback = done;
    done = null;
    completionCallback.accept(failure);
  }

  @Override
  public void warned(String text) {
    LOG.warn("{}", text);
  }
}
