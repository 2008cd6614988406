package io.vedette.node.engine.client;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.CommandText;
import io.vedette.store.client.OutputBufferLimit;
import io.vedette.store.command.Session;
import java.io.ByteArrayOutputStream;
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
  private final OutputBufferLimit.Watch slowReaderWatch = new OutputBufferLimit.Watch();
  private int nextCommand;
  private String violation;
  private ConnectionOwner owner;
  private boolean ended;
  private boolean isPeer;
  private boolean closed;
  private boolean gone;
  private boolean awaitsMemory;

  /**
   * Creates a queue. Each batch is passed to the recycler after its commands have been executed.
   */
  public ClientInputQueue(Session session, Consumer<CommandBatch> recycler) {
    this.session = session;
    this.recycler = recycler;
  }

  public Session session() {
    return session;
  }

  /** Queues the commands of one socket read. */
  public void offer(CommandBatch batch) {
    if (!batches.isEmpty()) {
      // Backpressure limits only the received bytes of a waiting client.
      batch.trim();
    }
    batches.add(batch);
    session.inputBytes(session.inputBytes() + batch.receivedBytes());
  }

  /**
   * Passes all input behind the running command to another actor, starting with the queued
   * commands. The shard executes nothing more for this client, but still lists it and may close it.
   */
  public void handOver(ConnectionOwner newOwner) {
    owner = newOwner;
    ByteArrayOutputStream queued = new ByteArrayOutputStream();
    int first = nextCommand;
    for (CommandBatch batch : batches) {
      for (int command = first; command < batch.size(); command++) {
        byte[][] arguments = new byte[batch.argumentCount(command)][];
        for (int i = 0; i < arguments.length; i++) {
          arguments[i] = batch.copy(command, i, Integer.MAX_VALUE);
        }
        queued.writeBytes(CommandText.ofBytes(arguments));
      }
      first = 0;
    }
    nextCommand = batches.element().size();
    if (queued.size() > 0) {
      owner.onInput(queued.toByteArray());
    }
  }

  /** Returns the receiver of the input after {@link #handOver}, or null before. */
  public ConnectionOwner owner() {
    return owner;
  }

  /** Marks the client as another shard's master, whose commands form one stream of messages. */
  public void markPeer() {
    isPeer = true;
  }

  public boolean isPeer() {
    return isPeer;
  }

  /** Records a protocol error in the input that follows the queued batches. */
  public void setViolation(String text) {
    violation = text;
  }

  /** Returns the number of input bytes that await execution. */
  public long pendingBytes() {
    return session.inputBytes();
  }

  public void setAwaitsMemory(boolean awaits) {
    awaitsMemory = awaits;
  }

  /** Whether input may be unread for a reason other than the client's own unread replies. */
  public boolean isDelayedByShard() {
    return awaitsMemory || pendingBytes() > 0 && session.socket().isWritable();
  }

  /** Whether the client is blocked, so that its later commands wait too. */
  public boolean isBlocked() {
    return session.isBlocked();
  }

  public void setBlocked(boolean isOn) {
    session.blocked(isOn);
  }

  /** Records that the client has ended its input; returns this queue. */
  public ClientInputQueue ended() {
    ended = true;
    return this;
  }

  public boolean hasEnded() {
    return ended;
  }

  /** Records that the connection is closed. */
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

  /** Whether the client can be processed right now: it has commands to run, or awaits removal. */
  boolean isStalled() {
    return !session.isBlocked() && (!batches.isEmpty() || ended && !gone);
  }

  /** Whether the client has been removed, so that nothing more is executed for it. */
  public boolean isGone() {
    return gone;
  }

  /** Marks the client as removed and discards its input. */
  public void gone() {
    gone = true;
    while (!batches.isEmpty()) {
      finish();
    }
  }

  /** Returns the record of how long the client has been reading its replies too slowly. */
  OutputBufferLimit.Watch slowReaderWatch() {
    return slowReaderWatch;
  }

  /** Returns the batch whose commands are next, or null. */
  public CommandBatch current() {
    return batches.peek();
  }

  /** Returns the index of the next command in {@link #current}. */
  public int nextCommand() {
    return nextCommand;
  }

  public void advance() {
    nextCommand++;
  }

  /** Makes the last command run again. */
  public void rewind() {
    nextCommand--;
  }

  /** Removes and recycles the current batch. */
  public void finish() {
    CommandBatch batch = batches.poll();
    session.inputBytes(session.inputBytes() - batch.receivedBytes());
    // After handOver, the new owner has the parsed commands of the next batch, so skip them.
    nextCommand = owner == null || batches.isEmpty() ? 0 : batches.element().size();
    recycler.accept(batch);
  }

  /** Returns the protocol error that follows the batches, or null. */
  public String violation() {
    return violation;
  }
}
