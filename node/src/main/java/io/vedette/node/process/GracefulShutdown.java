package io.vedette.node.process;

import io.vedette.node.engine.ShardInbox;
import io.vedette.node.engine.ShardMessage;
import io.vedette.node.engine.socket.ShardPort;
import io.vedette.node.subsystem.shutdown.CopyShutdown;
import io.vedette.node.subsystem.shutdown.ShutdownRequest;
import io.vedette.node.subsystem.shutdown.ShutdownSubsystem;
import io.vedette.runtime.process.ProcessSignals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Function;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Shuts down a process that hosts shard copies, on SHUTDOWN, SIGTERM or SIGINT. Thread-safe.
 *
 * <p>First, its masters are handed over to other nodes where possible. Then each copy prepares to
 * stop (see {@link CopyShutdown}); if one fails, all keep running. Finally, each copy gives up its
 * lease and closes its port, and the process exits with status 0 instead of the JVM's 128 plus the
 * signal number.
 */
public final class GracefulShutdown {
  /** A copy that does not answer within this time is left behind: it was ready before. */
  private static final long RETIRE_MS = 500;

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** What becomes of the process itself. */
  public interface Exit {
    /** All copies are ready: {@link #retireAll} follows, and the end. */
    void proceedToExit();

    /** The copies cannot serve, for a reason that the operator reads. */
    void fail(String reason);

    /** The same where a copy failed in a way that nobody foresaw, or for want of memory. */
    void fail(Throwable cause);
  }

  private record Copy(ShardInbox shard, ShardPort port) {}

  private final Exit exit;
  private final List<Copy> copies = new CopyOnWriteArrayList<>();

  /** Who is told if the shutdown in progress fails. */
  private final List<Runnable> requesters = new ArrayList<>();

  private boolean inProgress;
  private boolean leaving;

  /** Counts shutdowns, so that a late answer of a cancelled one is known. */
  private int attempt;

  private int notReady;

  /** Runs what it is given when the masters have gone to others, or cannot. */
  private volatile Consumer<Runnable> handover = Runnable::run;

  public GracefulShutdown(Exit exit) {
    this.exit = exit;
  }

  /** Adds a copy. */
  public void addCopy(ShardInbox shard, ShardPort port) {
    copies.add(new Copy(shard, port));
  }

  /** Says how the masters go to others. */
  void setHandover(Consumer<Runnable> way) {
    handover = way;
  }

  /**
   * Says what follows when all copies have retired; to be called once, after a full start.
   *
   * @param onSignal what SIGTERM and SIGINT mean, given their names without SIG
   */
  void installHooks(Function<String, ShutdownRequest> onSignal, Runnable last) {
    Runtime.getRuntime()
        .addShutdownHook(
            new Thread(
                () -> {
                  retireAll();
                  last.run();
                  Runtime.getRuntime().halt(0);
                },
                "end"));
    ProcessSignals.listen(name -> signalled(name, onSignal.apply(name)));
  }

  private void signalled(String name, ShutdownRequest request) {
    synchronized (this) {
      if (inProgress && name.equals("INT")) {
        LOG.warn("You insist... exiting now.");
        Runtime.getRuntime().halt(1);
      }
    }
    LOG.info("Received SIG{} scheduling shutdown...", name);
    request(request, () -> {});
  }

  /**
   * Ends the process as soon as its copies are ready; one that is ending already goes on as it is.
   *
   * @param failed run if it does not come to that; on any thread
   */
  public synchronized void request(ShutdownRequest request, Runnable failed) {
    requesters.add(failed);
    if (inProgress) {
      return;
    }
    LOG.info("User requested shutdown...");
    inProgress = true;
    int ours = ++attempt;
    if (request.now()) {
      prepare(ours, request);
    } else {
      handover.accept(() -> prepare(ours, request));
    }
  }

  private synchronized void prepare(int ours, ShutdownRequest request) {
    if (ours != attempt || !inProgress) {
      return;
    }
    notReady = copies.size();
    for (Copy copy : copies) {
      copy.shard.tell(
          new ShardMessage.ToSubsystem<>(
              ShutdownSubsystem.class,
              shutdown -> shutdown.prepare(request, failure -> prepared(ours, failure))));
    }
    if (copies.isEmpty()) {
      proceedToExit();
    }
  }

  private synchronized void prepared(int ofAttempt, Optional<String> failure) {
    if (ofAttempt != attempt || !inProgress) {
      return;
    }
    if (failure.isPresent()) {
      LOG.warn("Errors trying to shut down the server: {}", failure.get());
      cancelShutdown();
    } else if (--notReady == 0) {
      proceedToExit();
    }
  }

  /** Whether a shutdown is in progress. It may still fail in a copy or be aborted. */
  synchronized boolean isInProgress() {
    return inProgress;
  }

  /** Cancels the shutdown in progress; false if there is none, or if it is too late. */
  public synchronized boolean abort() {
    if (!inProgress || leaving) {
      return false;
    }
    LOG.info("Shutdown manually aborted.");
    cancelShutdown();
    return true;
  }

  private void cancelShutdown() {
    inProgress = false;
    attempt++;
    for (Copy copy : copies) {
      copy.shard.tell(
          new ShardMessage.ToSubsystem<>(
              ShutdownSubsystem.class, ShutdownSubsystem::cancelShutdown));
    }
    requesters.forEach(Runnable::run);
    requesters.clear();
  }

  private void proceedToExit() {
    leaving = true;
    exit.proceedToExit();
  }

  /** Ends the process at once: it cannot serve, for a reason that the operator reads. */
  public void fail(String reason) {
    exit.fail(reason);
  }

  /** The same where a copy failed in a way that nobody foresaw, or for want of memory. */
  public void fail(Throwable cause) {
    exit.fail(cause);
  }

  /** Has all copies give up what makes them masters, and close their ports. */
  public void retireAll() {
    CountDownLatch left = new CountDownLatch(copies.size());
    for (Copy copy : copies) {
      copy.shard.tell(
          new ShardMessage.Retire(
              () -> {
                copy.port.close();
                left.countDown();
              }));
    }
    try {
      left.await(RETIRE_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
