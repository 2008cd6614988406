package io.vedette.node.engine;

import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * The runtime services that the subsystems of a shard copy need.
 *
 * @param children spawns the copy's child actors
 * @param loop the event loop of its port; use its timers for immediate work that must not starve
 *     socket I/O
 * @param inbox sends messages to the copy from any thread
 * @param resume resumes a client's commands
 * @param resumeAll resumes the commands of all waiting clients
 * @param shard runs tasks on the shard's thread, each as a message of its own; any thread
 * @param timer runs tasks on the shard's thread after a delay
 */
public record ShardRuntime(
    ChildActorsAdapter children,
    ScheduledExecutorService loop,
    ShardInbox inbox,
    Consumer<ClientInputQueue> resume,
    Runnable resumeAll,
    Executor shard,
    BlockedClientHandler.Timer timer) {
  /** Sends a message to the copy after a delay, and returns the action that cancels it. */
  public Runnable schedule(long delayMs, ShardMessage message) {
    return timer.after(delayMs, () -> inbox.tell(message));
  }
}
