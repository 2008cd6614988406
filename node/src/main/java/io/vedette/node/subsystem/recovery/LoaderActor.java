package io.vedette.node.subsystem.recovery;

import akka.actor.typed.Behavior;
import akka.actor.typed.DispatcherSelector;
import akka.actor.typed.javadsl.Behaviors;
import io.vedette.node.engine.runtime.ShardRuntime;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Performs one load and then stops. Spawn it on a blocking dispatcher, so that the shard's thread
 * can keep answering clients, if only with LOADING errors.
 *
 * <p>Supervision: after any failure, the actor sends {@link LoadEvent.Failed} and stops.
 */
public final class LoaderActor {
  /** The interval between progress events. */
  private static final long PROGRESS_INTERVAL_NS = 50_000_000;

  private LoaderActor() {}

  /** Starts the actor as a child of the copy. */
  static void start(ShardRuntime ports, LoadRequest request) {
    ports.children().spawn(create(request, ports.inbox()::tell), DispatcherSelector.blocking());
  }

  /** Creates an actor that starts loading immediately. */
  static Behavior<Void> create(LoadRequest request, Consumer<LoadEvent> shard) {
    return Behaviors.setup(_ -> {
      shard.accept(load(request, shard));
      return Behaviors.stopped();
    });
  }

  private static LoadEvent load(LoadRequest request, Consumer<LoadEvent> shard) {
    try {
      return new LoadEvent.Done(
          new DataLoader(request, new Reporter(shard, request.keyDelayMicros())).load());
    } catch (LoadException e) {
      return new LoadEvent.Failed(e.getMessage(), e.isDamage());
    } catch (OutOfMemoryError e) {
      return new LoadEvent.Failed("the dataset does not fit in the heap: " + e.getMessage());
    } catch (RuntimeException | Error e) {
      // Always send a result, or the shard would stay in the loading state forever.
      return new LoadEvent.Failed("the dataset cannot be loaded: " + e);
    }
  }

  private static final class Reporter implements LoadObserver {
    private final Consumer<LoadEvent> shard;
    private final LongSupplier keyDelayMicros;
    private boolean isDelayed = true;
    private long lastReportNs = System.nanoTime();
    private long writerMemoryBytes;

    Reporter(Consumer<LoadEvent> shard, LongSupplier keyDelayMicros) {
      this.keyDelayMicros = keyDelayMicros;
      this.shard = shard;
    }

    @Override
    public void onStart(long bytes) {
      shard.accept(new LoadEvent.Begun(bytes));
    }

    @Override
    public void onProgress(long bytes) {
      long nowNs = System.nanoTime();
      if (nowNs - lastReportNs >= PROGRESS_INTERVAL_NS) {
        lastReportNs = nowNs;
        shard.accept(new LoadEvent.Progress(bytes, writerMemoryBytes));
      }
    }

    @Override
    public void keyLoaded() {
      // Without a delay, avoid reading the setting for every key.
      if (isDelayed) {
        long micros = keyDelayMicros.getAsLong();
        isDelayed = micros > 0;
        LockSupport.parkNanos(TimeUnit.MICROSECONDS.toNanos(micros));
      }
    }

    @Override
    public void writerMemory(long bytes) {
      writerMemoryBytes = bytes;
    }

    @Override
    public void warning(String text) {
      shard.accept(new LoadEvent.Warned(text));
    }
  }
}
