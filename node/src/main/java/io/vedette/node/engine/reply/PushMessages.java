package io.vedette.node.engine.reply;

import io.vedette.node.engine.client.ClientInputQueue;
import io.vedette.node.engine.client.Clients;
import io.vedette.node.engine.runtime.ShardClock;
import io.vedette.node.engine.runtime.ShardInbox;
import io.vedette.node.engine.runtime.ShardMessage;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.Session;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Queue;

/**
 * Sends push messages, such as Pub/Sub messages and notifications, to clients. They are buffered
 * immediately and flushed after the messages already in the copy's inbox, with one flush per
 * client. Confined to the shard's thread.
 */
public final class PushMessages {
  /** Above this much pending output, each push checks the client's output buffer limit. */
  private static final long WATCHED_BYTES = 64 * 1024;

  private final Clients clients;
  private final HeldReplies held;
  private final ShardInbox inbox;
  private final ShardClock clock;
  private final ReplyBuffer own = new ReplyBuffer();
  private List<Session> unflushed = new ArrayList<>();
  private Session running;

  /** The blocked client whose command is being executed again, or null. */
  private Session unblocking;

  private final Queue<DeferredPush> deferred = new ArrayDeque<>();

  private record DeferredPush(Session session, byte[] bytes) {}

  public PushMessages(Clients clients, HeldReplies held, ShardInbox inbox, ShardClock clock) {
    this.clients = clients;
    this.held = held;
    this.inbox = inbox;
    this.clock = clock;
  }

  /** Sets the client whose commands are running; null for none. */
  public void running(Session session) {
    running = session;
  }

  /** Returns the client whose command is being executed, or null. */
  public Session running() {
    return unblocking != null ? unblocking : running;
  }

  /**
   * Holds back the messages that a blocked client's command causes until {@link #sendDeferred}, so
   * that they follow its reply.
   */
  public void beginDeferring(Session blocked) {
    unblocking = blocked;
  }

  /** Called before the reply is sent, because a reply to a proxy is itself a push message. */
  public void endDeferring() {
    unblocking = null;
  }

  public void sendDeferred() {
    for (DeferredPush next = deferred.poll(); next != null; next = deferred.poll()) {
      push(next.session, next.bytes, 0, next.bytes.length);
    }
  }

  public boolean isRunning(Session session) {
    return session == running;
  }

  /** Sends a push message. The running client receives it after its reply. */
  public void push(Session session, byte[] bytes, int offset, int length) {
    if (unblocking != null) {
      deferred.add(new DeferredPush(session, Arrays.copyOfRange(bytes, offset, offset + length)));
      return;
    }
    if (session == running) {
      own.raw(bytes, offset, length);
      return;
    }
    ClientInputQueue waiting = held.holdsPushes() ? clients.of(session) : null;
    if (waiting != null) {
      held.holdPush(waiting, bytes, offset, length);
    } else {
      session.socket().sendLater(bytes, offset, length);
    }
    if (session.socket().outputBytes() > WATCHED_BYTES) {
      // A subscriber's socket flushes whole batches itself, which it can share with others.
      if (session.subscriptions().isEmpty() || session.proxy() != null) {
        session.socket().flush();
      }
      clients.closeIfTooSlow(session, clock.wallMs());
    }
    if (!session.hasUnflushedPushes()) {
      session.unflushedPushes(true);
      unflushed.add(session);
      if (unflushed.size() == 1) {
        inbox.tell(ShardMessage.FlushPushes.INSTANCE);
      }
    }
  }

  /** Appends the running client's push messages to its reply. */
  public void appendOwn(ReplyBuffer reply) {
    if (!own.isEmpty()) {
      reply.raw(own.bytes(), 0, own.size());
      own.clear();
    }
  }

  /** Returns whether a batch of replies exceeds the client's hard output limit. */
  public boolean isOverLimit(Session session, long bytes) {
    return bytes > WATCHED_BYTES && clients.isOverHardLimit(session, bytes);
  }

  /** Handles {@link ShardMessage.FlushPushes}. */
  public void flush() {
    List<Session> sessions = unflushed;
    unflushed = new ArrayList<>();
    for (Session session : sessions) {
      session.unflushedPushes(false);
      session.socket().flush();
    }
  }
}
