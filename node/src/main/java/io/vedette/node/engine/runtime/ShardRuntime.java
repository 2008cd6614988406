package io.vedette.node.engine.runtime;

import io.vedette.node.engine.client.ClientInputQueue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.function.Consumer;

/**
 * The runtime services that the subsystems of a shard copy need.
 *
 * @param children spawns the copy's child actors
 * @param loop the event loop of its port
 * @param inbox sends messages to the copy from any thread
 * @param resume resumes a client's commands
 * @param resumeAll resumes the commands of all waiting clients
 * @param timer sends messages to the copy after a delay
 */
public record ShardRuntime(
    ChildActorsAdapter children,
    ScheduledExecutorService loop,
    ShardInbox inbox,
    Consumer<ClientInputQueue> resume,
    Runnable resumeAll,
    Timer timer) {
  /** The implementation of {@link ShardRuntime#schedule}. */
  @FunctionalInterface
  public interface Timer {
    Runnable schedule(long delayMs, ShardMessage message);
  }

  /**
   * Sends a message to the copy after a delay, and returns the action that cancels it. A message
   * that is already in the inbox still arrives, so its handler must tolerate that.
   *
   * <p>Even with a delay of 0, the event loop polls its sockets first. Work that runs in time
   * slices uses this, because an inbox that is never empty would starve socket I/O.
   */
  public Runnable schedule(long delayMs, ShardMessage message) {
    return timer.schedule(delayMs, message);
  }
}
