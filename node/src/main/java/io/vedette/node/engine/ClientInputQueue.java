package io.vedette.node.engine;

import io.vedette.node.log.ReaderLimit;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Session;
import java.util.ArrayDeque;
import java.util.function.Consumer;

/**
 * Queues the command batches that a client has sent and the shard has not yet executed, followed by
 * a protocol error if one occurred. Confined to the shard's thread.
 */
public final class ClientInputQueue {
  private final Session session;
  private final Consumer<CommandBatch> recycler;
  private final ArrayDeque<CommandBatch> batches = new ArrayDeque<>(4);
  private final ReaderLimit.Watch slowReaderWatch = new ReaderLimit.Watch();
  private int nextCommand;
  private String violation;
  private boolean ended;
  private boolean closed;
  private boolean gone;

  /** The recycler takes every batch back once its commands were executed. */
  public ClientInputQueue(Session session, Consumer<CommandBatch> recycler) {
    this.session = session;
    this.recycler = recycler;
  }

  public Session session() {
    return session;
  }

  /** Queues the commands of one socket read. */
  public void offer(CommandBatch batch) {
    batches.add(batch);
    session.inputBytes(session.inputBytes() + batch.receivedBytes());
  }

  /** Says that the input after the queued batches broke the protocol, and how. */
  public void setViolation(String text) {
    violation = text;
  }

  /** Bytes of input that wait for execution. */
  public long pendingBytes() {
    return session.inputBytes();
  }

  /** Whether the client waits for an event, so that its further commands wait as well. */
  public boolean isBlocked() {
    return session.isBlocked();
  }

  public void setBlocked(boolean now) {
    session.blocked(now);
  }

  /** The client sends nothing more; returns it. */
  public ClientInputQueue ended() {
    ended = true;
    return this;
  }

  public boolean hasEnded() {
    return ended;
  }

  /** The connection is closed. */
  void closed() {
    closed = true;
  }

  boolean isClosed() {
    return closed;
  }

  /**
   * Whether none of the client's input is left to execute. As in Redis, once the client has
   * disconnected, the commands behind a blocked command are not executed.
   */
  boolean isDone() {
    return batches.isEmpty() || session.isBlocked() || session.closeAfterReply();
  }

  /** Whether there is something to do for it though nothing happens: at least to let it go. */
  boolean isStalled() {
    return !session.isBlocked() && (!batches.isEmpty() || ended && !gone);
  }

  /** Whether the client is forgotten: nothing more is executed for it. */
  public boolean isGone() {
    return gone;
  }

  /** Forgets all input. */
  public void gone() {
    gone = true;
    while (!batches.isEmpty()) {
      finish();
    }
  }

  /** Since when the client takes its replies too slowly. */
  ReaderLimit.Watch slowReaderWatch() {
    return slowReaderWatch;
  }

  /** The batch whose commands are next, or null. */
  CommandBatch current() {
    return batches.peek();
  }

  /** Index of the next command in {@link #current}. */
  int nextCommand() {
    return nextCommand;
  }

  void advance() {
    nextCommand++;
  }

  /** Gives back the current batch. */
  void finish() {
    CommandBatch batch = batches.poll();
    session.inputBytes(session.inputBytes() - batch.receivedBytes());
    nextCommand = 0;
    recycler.accept(batch);
  }

  /** The violation that follows the batches, or null. */
  String violation() {
    return violation;
  }
}
