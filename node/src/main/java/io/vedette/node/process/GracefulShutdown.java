package io.vedette.node.process;

import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.node.subsystem.shutdown.CopyShutdown;
import io.vedette.node.subsystem.shutdown.ShutdownCoordinator;
import io.vedette.node.subsystem.shutdown.ShutdownMessage;
import io.vedette.node.subsystem.shutdown.ShutdownRequest;
import io.vedette.runtime.process.MemberContext;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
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
public final class GracefulShutdown implements ShutdownCoordinator {
  /** How long to wait for the copies to retire. They have already prepared to stop. */
  private static final long RETIRE_MS = 500;

  private static final Logger LOG = LoggerFactory.getLogger("Server");

  /** Stops the process after a shutdown or a fatal error. */
  public interface Exit {
    /** Called when all copies are ready to stop; leads to {@link #retireAll} and the exit. */
    void proceedToExit();

    /** Called when the copies cannot serve, with a reason for the operator. */
    void fail(String reason);

    /** Called when a copy fails unexpectedly or runs out of memory. */
    void fail(Throwable cause);
  }

  private final Exit exit;
  private final List<ShardInbox> copies = new CopyOnWriteArrayList<>();
  private final Semaphore retired = new Semaphore(0);

  /** The callbacks to run if the shutdown in progress fails. */
  private final List<Runnable> requesters = new ArrayList<>();

  private boolean inProgress;
  private boolean maySave;
  private boolean leaving;
  private boolean isRetiring;

  /** The number of the latest shutdown, which identifies late replies to a canceled one. */
  private int attempt;

  private int notReady;

  /** Tries to hand the masters over to other nodes, then runs the given callback. */
  private volatile Consumer<Runnable> handover = Runnable::run;

  private volatile Runnable cleanup = () -> {};

  public GracefulShutdown(Exit exit) {
    this.exit = exit;
  }

  /** Adds a copy. Its port is already open, so one of its clients may have requested a shutdown. */
  public synchronized void addCopy(ShardInbox shard) {
    copies.add(shard);
    if (attempt > 0 && !inProgress) {
      shard.tell(new ShutdownMessage.Cancel(attempt));
    } else if (isRetiring) {
      // The process is about to exit, so this copy must not start to serve.
      shard.tell(ShardMessage.Retire.INSTANCE);
    }
  }

  /** Sets a short action that runs just before the process exits. */
  public void setCleanup(Runnable action) {
    cleanup = action;
  }

  void setHandover(Consumer<Runnable> way) {
    handover = way;
  }

  /**
   * Installs the shutdown hook and signal handlers. Call it once, after startup.
   *
   * @param onSignal maps a signal name (TERM or INT) to a shutdown request; runs on a thread of its
   *     own, and may block to delay the shutdown
   * @param last runs after all copies have retired
   */
  void installHooks(Function<String, ShutdownRequest> onSignal, Runnable last) {
    MemberContext member = MemberContext.current();
    member.addShutdownHook(() -> {
      retireAll();
      last.run();
      cleanup.run();
      member.halt(0);
    });
    member.onSignal(name -> signalled(name, onSignal.apply(name)));
  }

  private void signalled(String name, ShutdownRequest request) {
    synchronized (this) {
      if (inProgress && name.equals("INT")) {
        LOG.warn("You insist... exiting now.");
        MemberContext.current().halt(1);
      }
    }
    LOG.info("Received SIG{} scheduling shutdown...", name);
    request(request);
  }

  /**
   * Requests a shutdown for a caller that is not a shard copy.
   *
   * @param failed runs, on any thread, if the shutdown fails or is aborted
   */
  public synchronized void request(ShutdownRequest request, Runnable failed) {
    requesters.add(failed);
    request(request);
  }

  @Override
  public synchronized int request(ShutdownRequest request) {
    if (inProgress && !leaving && maySave && request.noSave()) {
      // SHUTDOWN NOSAVE replaces a shutdown in progress, whose final save may wait forever for a
      // script.
      cancelShutdown();
    }
    if (inProgress) {
      return attempt;
    }
    maySave = !request.noSave();
    LOG.info("User requested shutdown...");
    inProgress = true;
    int ours = ++attempt;
    if (request.now()) {
      prepare(ours, request);
    } else {
      handover.accept(() -> prepare(ours, request));
    }
    return ours;
  }

  private synchronized void prepare(int ours, ShutdownRequest request) {
    if (ours != attempt || !inProgress) {
      return;
    }
    notReady = copies.size();
    sendToCopies(new ShutdownMessage.Prepare(ours, request));
    if (copies.isEmpty()) {
      proceedToExit();
    }
  }

  @Override
  public synchronized void onPrepared(int ofAttempt, Optional<String> failure) {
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

  @Override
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
    sendToCopies(new ShutdownMessage.Cancel(attempt));
    requesters.forEach(Runnable::run);
    requesters.clear();
  }

  private void proceedToExit() {
    leaving = true;
    exit.proceedToExit();
  }

  /** Stops the process immediately, with a reason for the operator. */
  public void fail(String reason) {
    exit.fail(reason);
  }

  /** Stops the process immediately after an unexpected failure or out-of-memory error. */
  public void fail(Throwable cause) {
    exit.fail(cause);
  }

  /** Called by a copy that has given up its lease, after the closing of its port was requested. */
  void onRetired() {
    retired.release();
  }

  private void sendToCopies(ShardMessage message) {
    copies.forEach(copy -> copy.tell(message));
  }

  /** Tells all copies to give up their leases and close their ports; returns their number. */
  public synchronized int beginRetirement() {
    isRetiring = true;
    sendToCopies(ShardMessage.Retire.INSTANCE);
    return copies.size();
  }

  /** Calls {@link #beginRetirement}, and waits briefly until the copies have retired. */
  public void retireAll() {
    int count = beginRetirement();
    try {
      retired.tryAcquire(count, RETIRE_MS, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
