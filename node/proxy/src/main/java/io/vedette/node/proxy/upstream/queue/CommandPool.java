package io.vedette.node.proxy.upstream.queue;

import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import java.util.ArrayDeque;

/** Reuses the {@link PendingCommand}s of one event loop, so that a command allocates nothing. */
public final class CommandPool {
  private static final int MAX_POOLED = 16 * 1024;

  private final ArrayDeque<PendingCommand> free = new ArrayDeque<>();

  /**
   * @param client null for a request that belongs to a connection, such as a heartbeat
   */
  public PendingCommand take(Requester client, Kind kind) {
    PendingCommand command = free.isEmpty() ? new PendingCommand(this) : free.removeLast();
    command.accept(client, kind);
    return command;
  }

  /** Takes back a command that is answered. */
  public void give(PendingCommand command) {
    command.clear();
    if (free.size() < MAX_POOLED) {
      free.addLast(command);
    }
  }
}
