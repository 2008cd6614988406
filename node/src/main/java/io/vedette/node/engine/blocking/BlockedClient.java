package io.vedette.node.engine.blocking;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.KeyWait;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.layout.HeapLayout;
import io.vedette.store.keyspace.table.Entry;
import java.util.List;

/** A client that is blocked on keys, and the command to execute when one becomes ready. */
public final class BlockedClient {
  /** The deadline of a client without a timeout. */
  static final long NEVER = Long.MAX_VALUE;

  private final Session session;
  private final CommandSpec spec;
  private final CommandBatch command;
  private final KeyWait wait;
  private final boolean muted;
  final long deadlineMs;

  /** The sequence number, in arrival order. */
  final long number;

  /**
   * The size of the command here, and in the connection's input buffer, which grows by doubling.
   */
  final long memoryBytes;

  /** The distinct keys that the client is blocked on. */
  List<AwaitedKey> keys = List.of();

  BlockedClient(
      Session session,
      CommandSpec spec,
      CommandBatch command,
      KeyWait wait,
      boolean muted,
      long deadlineMs,
      long number) {
    this.session = session;
    this.spec = spec;
    this.command = command;
    this.wait = wait;
    this.muted = muted;
    this.deadlineMs = deadlineMs;
    this.number = number;
    this.memoryBytes = HeapLayout.arrayBytes(command.heldBytes()) + 2L * command.bufferedBytes();
  }

  public Session session() {
    return session;
  }

  public CommandSpec spec() {
    return spec;
  }

  /** Returns a private batch that holds only the blocked command. */
  public CommandBatch command() {
    return command;
  }

  /** Whether the reply to the blocked command is suppressed. */
  public boolean isMuted() {
    return muted;
  }

  boolean unblocksOnNoKey() {
    return wait.unblockOnNoKey();
  }

  /** Returns whether to retry the command. The entry is null if the key does not exist. */
  boolean isServedBy(Object entry) {
    return wait.unblockOnNoKey() || entry != null && Entry.type(entry) == wait.type();
  }
}
