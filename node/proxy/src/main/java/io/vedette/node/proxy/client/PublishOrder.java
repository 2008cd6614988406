package io.vedette.node.proxy.client;

import io.vedette.node.proxy.client.ProxyCore.Shell;
import io.vedette.node.proxy.upstream.queue.MessageGate;
import java.util.ArrayList;
import java.util.List;

/**
 * Delays a PUBLISH until earlier subscriptions are in effect, as they would be on a single-threaded
 * server. Clients rely on this order and subscribe without waiting for the reply.
 *
 * <p>In the proxy, another event loop may read the SUBSCRIBE, and it reaches the shard on another
 * connection. A message is therefore sent only after all loops have read the input that had arrived
 * by then and the shard has confirmed the resulting subscriptions. Does no I/O; there is one
 * instance per event loop.
 */
public final class PublishOrder {
  private final ProxyCore core;
  private final Shell shell;
  private List<Round> beginning = new ArrayList<>();

  PublishOrder(ProxyCore core, Shell shell) {
    this.core = core;
    this.shell = shell;
  }

  /**
   * Whether a client may publish on a shard now. If not, its session pauses until it may. The
   * permission lasts for the client's current batch.
   */
  public boolean mayPublish(ProxySession session, int shard) {
    return mayPublish(session, shard, false);
  }

  /**
   * Whether a client may start a transaction that publishes on a shard.
   *
   * @param isForwarded whether it runs on another shard, which can commit it and keep the message
   */
  boolean mayPublish(ProxySession session, int shard, boolean isForwarded) {
    if (session.input.hasPublishPermit(shard)) {
      return true;
    }
    List<? extends SiblingLoop> others = shell.siblingLoops();
    if (others.isEmpty() && core.shard(shard).subscriptions().isSettled()) {
      return true;
    }
    session.input.awaitPublishPermit();
    Round round = roundOf(shard);
    (isForwarded ? round.writers : round.clients).add(session);
    shell.scheduleFlush();
    return false;
  }

  /** Runs the task once all current subscribers would receive a message from that shard. */
  void afterSubscriptionsConfirmed(int shard, Runnable task) {
    roundOf(shard).tasks.add(task);
    shell.scheduleFlush();
  }

  /** Returns the group of publishers that wait for this shard in this loop iteration. */
  private Round roundOf(int shard) {
    for (Round round : beginning) {
      if (round.shard == shard) {
        return round;
      }
    }
    Round round = new Round(shard);
    beginning.add(round);
    return round;
  }

  /** Ends a loop iteration. */
  void flush() {
    if (!beginning.isEmpty()) {
      List<Round> rounds = beginning;
      beginning = new ArrayList<>();
      rounds.forEach(Round::begin);
    }
  }

  /** The publishers that wait together for one shard's subscriptions. */
  private final class Round {
    private final int shard;
    private final List<ProxySession> clients = new ArrayList<>(1);
    private final List<Runnable> tasks = new ArrayList<>(0);

    /** The clients whose messages another shard forwards. They wait only for a short time. */
    private final List<ProxySession> writers = new ArrayList<>(0);

    private int missing;

    Round(int shard) {
      this.shard = shard;
    }

    void begin() {
      List<? extends SiblingLoop> others = shell.siblingLoops();
      missing = 1 + others.size();
      for (SiblingLoop other : others) {
        other.afterInput(there -> there.onceSubscribed(shard, () -> shell.execute(this::settled)));
      }
      if (others.isEmpty()) {
        core.onceSubscribed(shard, this::settled);
      } else {
        shell.afterInput(here -> here.onceSubscribed(shard, this::settled));
      }
      if (missing > 0 && !writers.isEmpty()) {
        if (core.isChannelShardOverdue()) {
          releaseWriters();
        } else {
          Runnable cancelTimer = core.after(MessageGate.MAX_WRITE_DELAY_MS, this::releaseWriters);
          tasks.add(cancelTimer);
        }
      }
    }

    /** Lets the transactions commit, while their messages still wait for the subscriptions. */
    private void releaseWriters() {
      core.setChannelShardOverdue(true);
      MessageGate confirmed = new MessageGate();
      tasks.add(confirmed::open);
      for (ProxySession writer : writers) {
        writer.queue().messageGates().followSubscriptions(confirmed);
        writer.input.grantPublishPermit(shard);
      }
      writers.clear();
    }

    private void settled() {
      if (--missing == 0) {
        clients.forEach(client -> client.input.grantPublishPermit(shard));
        writers.forEach(writer -> writer.input.grantPublishPermit(shard));
        tasks.forEach(Runnable::run);
      }
    }
  }
}
