package io.vedette.node.subsystem.replication.replica;

import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractOnMessageBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import io.netty.channel.Channel;
import io.netty.channel.unix.UnixChannel;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import io.vedette.transport.Dialer;
import io.vedette.transport.SocketNames;
import java.time.Duration;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor for a replica's connection to its master. It owns the socket and the timer; {@link
 * MasterLinkCore} makes the decisions. Its last event is always {@link LinkEvent.Lost}; the shard
 * decides whether to reconnect.
 *
 * <p>It runs on the shard's event loop, so events and acknowledged offsets stay in order.
 *
 * <p>Supervision: stop. A restarted link would ask for the stream from an outdated offset. A
 * failure closes the connection and is reported as {@code Lost}; the shard then starts a new link.
 */
public final class MasterLink extends AbstractOnMessageBehavior<MasterLink.Message> {
  private static final Logger LOG = LoggerFactory.getLogger("Server");

  public sealed interface Message {}

  /** Sends the master the applied offset, and the fsynced offset unless it is negative. */
  public record Acknowledge(long appliedOffset, long fsyncedOffset) implements Message {}

  /** Sends an acknowledgement together with the state of this replica's persistence. */
  public record Report(long appliedOffset, long fsyncedOffset, PersistenceReport persistence)
      implements Message {}

  /** Resumes or pauses reading. While paused, the master's data stays in the socket buffers. */
  public record Read(boolean on) implements Message {}

  /** Returns the batch of an applied {@link LinkEvent.Stream} to the link for reuse. */
  public record Recycle(CommandBatch batch) implements Message {}

  /** Stops the actor. A link that has lost its connection also waits for this message. */
  public record Stop() implements Message {}

  /** The timer that counts how long the master has been silent. */
  public enum EverySecond implements Message {
    INSTANCE
  }

  /** The connection is established. */
  public enum Open implements Message {
    INSTANCE
  }

  /** Bytes from the master. The array is returned to the connection after it is handled. */
  public record Received(byte[] bytes, int length) implements Message {}

  /** The connection has failed or was closed. */
  public record Closed(String reason) implements Message {}

  /**
   * What a copy's links need from the copy, including the receiver of their events.
   *
   * @param dialer the dialer of the event loop that serves the copy's port
   * @param source supplies the local address to connect from; empty for any
   */
  public record Environment(
      Dialer dialer,
      Consumer<LinkEvent> shard,
      Supplier<MasterInput.SnapshotTarget> targets,
      Supplier<String> source) {}

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int CONNECT_TIMEOUT_MS = 1500;

  private final Environment environment;
  private final MasterTarget target;
  private final MasterSocketAdapter socket;
  private final MasterLinkCore core;
  private Runnable closeConnection = () -> {};

  private MasterLink(ActorContext<Message> context, Environment environment, MasterTarget target) {
    super(context);
    this.environment = environment;
    this.target = target;
    this.socket = new MasterSocketAdapter(context.getSelf());
    this.core =
        new MasterLinkCore(target, new NettyConnection(), environment.shard, environment.targets);
  }

  /** Creates a link. Spawn it on the shard's dispatcher. */
  public static Behavior<Message> create(Environment environment, MasterTarget target) {
    return Behaviors.supervise(connecting(environment, target))
        .onFailure(SupervisorStrategy.stop());
  }

  private static Behavior<Message> connecting(Environment environment, MasterTarget target) {
    return Behaviors.setup(context ->
        Behaviors.withTimers(timers -> {
          timers.startTimerWithFixedDelay(EverySecond.INSTANCE, SECOND);
          MasterLink link = new MasterLink(context, environment, target);
          link.connect();
          return link;
        }));
  }

  private void connect() {
    try {
      startConnecting();
    } catch (RuntimeException | Error e) {
      failed(e);
    }
  }

  private void startConnecting() {
    core.start();
    closeConnection =
        environment.dialer.dial(
            new Dialer.Call(target.master(), CONNECT_TIMEOUT_MS, environment.source.get()), socket);
  }

  @Override
  public Behavior<Message> onMessage(Message message) {
    if (message instanceof Stop) {
      core.on(message);
      return Behaviors.stopped();
    }
    try {
      handle(message);
    } catch (RuntimeException | Error e) {
      // Report the failure, or the shard would keep waiting for an actor that has stopped.
      failed(e);
    }
    return this;
  }

  private void failed(Throwable e) {
    LOG.error("The link to master {} failed", target.master(), e);
    core.fail("unexpected failure: " + e);
  }

  private void handle(Message message) {
    if (message instanceof Open && !core.isClosed()) {
      environment.shard.accept(new LinkEvent.Connected(target.number(), session()));
    }
    core.on(message);
    if (message instanceof Received received) {
      socket.handled(received);
    }
  }

  private Session session() {
    Channel channel = socket.channel();
    Session session =
        new Session(
            SocketNames.newId(),
            SocketNames.of(channel.remoteAddress()),
            SocketNames.of(channel.localAddress()),
            System.currentTimeMillis(),
            new MasterSocket(fileDescriptor(), getContext().getSelf()::tell));
    session.kind(ClientKind.MASTER);
    session.authenticated(true);
    return session;
  }

  private int fileDescriptor() {
    return socket.channel() instanceof UnixChannel unix ? unix.fd().intValue() : -1;
  }

  private final class NettyConnection implements MasterLinkCore.Connection {
    @Override
    public void send(byte[] bytes) {
      Channel channel = socket.channel();
      channel.writeAndFlush(channel.alloc().directBuffer(bytes.length).writeBytes(bytes));
    }

    @Override
    public void setReading(boolean isOn) {
      socket.read(isOn);
    }

    @Override
    public boolean isReading() {
      return socket.isRead();
    }

    @Override
    public void close() {
      socket.detachListener();
      closeConnection.run();
    }
  }
}
