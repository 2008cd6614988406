package io.vedette.node.proxy.client;

import io.vedette.node.proxy.client.reply.ClientOutput;
import io.vedette.node.proxy.client.reply.ReplyOrder;
import io.vedette.protocol.resp.CommandBatch;
import java.util.BitSet;

/**
 * Starts the commands of a {@link ProxySession} in order.
 *
 * <p>It applies backpressure by pausing before a command: when too many commands are in flight,
 * when the client does not read its replies, or when the command must wait for earlier replies or
 * for a publish permit. The rest of the batch then waits, and the proxy stops reading from the
 * client. Several reasons can apply at once, in any {@link SessionState}.
 */
public final class SessionInput {
  private final ProxySession session;
  private final ProxyCore core;
  private final ProxyClientInfo info;
  private final ReplyOrder replies;
  private final ClientOutput output;
  private final CommandDispatch router;

  /** The protocol error to report after the commands that preceded it, or null. */
  private String protocolError;

  /** The batch that is running or paused, or null. */
  private CommandBatch batch;

  private int nextCommand;

  /** Whether the next command must wait until all earlier commands are answered. */
  private boolean awaitsReplies;

  private boolean resumeScheduled;

  /** The remaining steps of an EXEC, to run at the end of this loop iteration, or null. */
  private Runnable continuation;

  /** Whether the next command must wait for {@link #grantPublishPermit}. */
  private boolean awaitsPublishPermit;

  /** The shards on which the current batch may publish; null until the first permit. */
  private BitSet publishPermits;

  SessionInput(
      ProxySession session, CommandDispatch router, ReplyOrder replies, ClientOutput output) {
    this.session = session;
    this.core = session.core();
    this.info = session.info();
    this.router = router;
    this.replies = replies;
    this.output = output;
  }

  /**
   * Runs the commands of a batch.
   *
   * @return false if the session paused; it keeps the batch until the remaining commands have run
   */
  public boolean run(CommandBatch input) {
    batch = input;
    session.queue().onInput(session.isAtomic());
    if (publishPermits != null) {
      publishPermits.clear();
    }
    int commands = input.size();
    boolean finished = runBatch();
    core.replyLatencies().onCommandsSent(commands, replies.last(), info.lastCommand, core.nowNs());
    return finished;
  }

  /** Returns whether a batch has commands that have not started yet. */
  public boolean isPaused() {
    return batch != null;
  }

  private boolean runBatch() {
    CommandBatch input = batch;
    int size = input.size();
    if (session.isPolicyOutdated() && session.state().startsCommands()) {
      if (!replies.isEmpty()) {
        // The new policy may select another connection, where later commands could overtake.
        awaitsReplies = true;
        return false;
      }
      session.onPolicyChanged();
    }
    while (nextCommand < size && session.state().startsCommands() && !mustPause()) {
      if (!router.start(session, input, nextCommand)) {
        awaitsReplies = !awaitsPublishPermit;
        break;
      }
      nextCommand++;
      session.onCommandStarted();
    }
    session.crossShard.submitGroup();
    session.run.clear();
    if (session.reads() != null) {
      session.reads().onBatchStarted();
    }
    if (nextCommand < size && session.state().startsCommands()) {
      return false;
    }
    batch = null;
    nextCommand = 0;
    return true;
  }

  private boolean mustPause() {
    return awaitsReplies || awaitsPublishPermit || replies.isFull() || !output.hasOutputCapacity();
  }

  void pauseUntilAnswered() {
    awaitsReplies = !replies.isEmpty();
  }

  void onAllAnswered() {
    awaitsReplies = false;
  }

  /** Returns whether the current batch may publish on a shard; see {@link PublishOrder}. */
  boolean hasPublishPermit(int shard) {
    return publishPermits != null && publishPermits.get(shard);
  }

  /** Pauses the session until {@link #grantPublishPermit} is called. */
  void awaitPublishPermit() {
    awaitsPublishPermit = true;
  }

  /** Allows the current batch to publish on a shard, and resumes the session. */
  void grantPublishPermit(int shard) {
    if (publishPermits == null) {
      publishPermits = new BitSet();
    }
    publishPermits.set(shard);
    awaitsPublishPermit = false;
    scheduleResume();
  }

  void scheduleResume() {
    if (batch != null && !resumeScheduled && session.state() != SessionState.CLOSED) {
      resumeScheduled = true;
      core.resumeLater(session);
    }
  }

  /** Continues an EXEC or a paused batch. Called at the end of a loop iteration. */
  void resume() {
    resumeScheduled = false;
    if (continuation != null) {
      Runnable task = continuation;
      continuation = null;
      task.run();
    }
    if (batch != null && !mustPause() && runBatch()) {
      if (protocolError != null) {
        closeWithProtocolError();
      } else {
        output.setReading(true);
      }
    }
  }

  /** Runs the rest of an EXEC at the end of this loop iteration, even if the session closes. */
  void continueLater(Runnable task) {
    continuation = task;
    core.resumeLater(session);
  }

  void resumeIfPossible() {
    if (batch != null && !mustPause()) {
      scheduleResume();
    }
  }

  /** Reports a protocol error after the replies to earlier commands, then closes the session. */
  public void onProtocolError(String message) {
    protocolError = message;
    if (batch == null) {
      closeWithProtocolError();
    }
  }

  boolean hasProtocolError() {
    return protocolError != null;
  }

  private void closeWithProtocolError() {
    session.error("ERR " + protocolError);
    session.closeAfterReplies();
  }

  /** Drops the commands that have not started. */
  void discard() {
    batch = null;
  }
}
