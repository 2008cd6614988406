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
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.PersistenceReport;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.transport.SocketNames;
import io.vedette.transport.mux.Dialer;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The actor for a replica's connection to its master. It connects, parses the input with {@link
 * MasterInput}, passes the stream to the shard in batches, and sends acknowledgments. Its last
 * event is always {@link LinkEvent.Lost}; the shard decides whether to reconnect.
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

  private enum EverySecond implements Message {
    INSTANCE
  }

  enum Open implements Message {
    INSTANCE
  }

  /** Bytes from the master. The array is returned to the connection after it is handled. */
  record Received(byte[] bytes, int length) implements Message {}

  record Closed(String reason) implements Message {}

  /**
   * How a copy opens its sockets.
   *
   * @param dialer the dialer of the event loop that serves the copy's port
   * @param prefersMux whether that loop has so many links that they should use multiplexed
   *     connections
   */
  public record Sockets(Dialer dialer, BooleanSupplier prefersMux) {}

  /**
   * What a copy's links need from the copy, including the receiver of their events.
   *
   * @param source supplies the local address to connect from; empty for any
   */
  public record Environment(
      Sockets sockets,
      Consumer<LinkEvent> shard,
      Supplier<MasterInput.SnapshotTarget> targets,
      Supplier<String> source) {}

  private static final Duration SECOND = Duration.ofSeconds(1);
  private static final int CONNECT_TIMEOUT_MS = 1500;
  private static final int MAX_POOLED_BATCHES = 16;
  private static final int MAX_KEPT_BATCH_BYTES = 256 * 1024;

  private final Environment environment;
  private final MasterTarget target;
  private final MasterSocketAdapter socket;
  private final MasterInput input;
  private final ArrayDeque<CommandBatch> freeBatches = new ArrayDeque<>();
  private Runnable closeConnection = () -> {};
  private int silentSeconds;
  private boolean over;

  private MasterLink(ActorContext<Message> context, Environment environment, MasterTarget target) {
    super(context);
    this.environment = environment;
    this.target = target;
    this.socket = new MasterSocketAdapter(context.getSelf());
    MasterHandshake handshake =
        new MasterHandshake(
            target.settings(), target.psyncId(), target.psyncOffset(), target.takeOver());
    this.input = new MasterInput(handshake, environment.targets, this::takeBatch, new Parts());
  }

  /** Creates a link. Spawn it on the shard's dispatcher. */
  public static Behavior<Message> create(Environment environment, MasterTarget target) {
    return Behaviors.supervise(connecting(environment, target))
        .onFailure(SupervisorStrategy.stop());
  }

  private static Behavior<Message> connecting(Environment environment, MasterTarget target) {
    return Behaviors.setup(
        context ->
            Behaviors.withTimers(
                timers -> {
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
    tell(new LinkEvent.Changed(target.number(), MasterView.Link.CONNECTING));
    Sockets sockets = environment.sockets;
    Optional<byte[]> muxLogin =
        sockets.prefersMux.getAsBoolean()
            ? Optional.of(target.settings().login())
            : Optional.empty();
    closeConnection =
        sockets.dialer.dial(
            new Dialer.Call(
                target.master(), CONNECT_TIMEOUT_MS, environment.source.get(), muxLogin),
            socket);
  }

  @Override
  public Behavior<Message> onMessage(Message message) {
    if (message instanceof Stop) {
      over = true;
      input.abandon();
      disconnect();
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
    lost("unexpected failure: " + e);
  }

  private void handle(Message message) {
    switch (message) {
      case Received received -> {
        silentSeconds = 0;
        if (!over) {
          input.onBytes(received.bytes, 0, received.length);
        }
        socket.handled(received);
      }
      case Acknowledge ack -> {
        if (input.isStreaming() && !over) {
          send(Replconf.acknowledgement(ack.appliedOffset, ack.fsyncedOffset));
        }
      }
      case Report report -> {
        if (input.isStreaming() && !over) {
          send(report.persistence.acknowledgement(report.appliedOffset, report.fsyncedOffset));
        }
      }
      case Recycle used -> recycle(used.batch);
      case Read read -> socket.read(read.on);
      case EverySecond _ -> {
        // Time during which reading is paused does not count toward the timeout.
        silentSeconds = socket.isRead() ? silentSeconds + 1 : 0;
        if (!over && silentSeconds * 1000L > target.timeoutMs()) {
          lost("timeout: no data received for " + target.timeoutMs() + " ms");
        }
      }
      case Open _ -> {
        if (!over) {
          tell(new LinkEvent.Connected(target.number(), session()));
          tell(new LinkEvent.Changed(target.number(), MasterView.Link.HANDSHAKE));
          input.start();
        }
      }
      case Closed closed -> lost(closed.reason);
      case Stop _ -> throw new IllegalStateException("handled above");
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

  private void lost(String reason) {
    if (!over) {
      over = true;
      input.abandon();
      disconnect();
      tell(new LinkEvent.Lost(target.number(), reason));
    }
  }

  private void disconnect() {
    socket.detachListener();
    closeConnection.run();
  }

  private void tell(LinkEvent event) {
    environment.shard.accept(event);
  }

  private void send(byte[] bytes) {
    Channel channel = socket.channel();
    channel.writeAndFlush(channel.alloc().directBuffer(bytes.length).writeBytes(bytes));
  }

  private CommandBatch takeBatch() {
    CommandBatch batch = freeBatches.pollLast();
    return batch != null ? batch : new CommandBatch().enableLargeValues();
  }

  private void recycle(CommandBatch batch) {
    batch.clear(MAX_KEPT_BATCH_BYTES);
    if (freeBatches.size() < MAX_POOLED_BATCHES) {
      freeBatches.addLast(batch);
    }
  }

  /** Forwards what {@link MasterInput} parses to the shard. */
  private final class Parts implements MasterInput.Listener {
    @Override
    public void send(byte[] bytes) {
      MasterLink.this.send(bytes);
    }

    @Override
    public void onFullResync() {
      tell(new LinkEvent.Changed(target.number(), MasterView.Link.SYNC));
    }

    @Override
    public void receiving(long totalBytes, SnapshotSize size, LinkEvent.Origin origin) {
      tell(new LinkEvent.Receiving(target.number(), totalBytes, size, origin));
    }

    @Override
    public void loaded(SnapshotIdentity identity, Keyspace data, LinkEvent.Origin origin) {
      tell(new LinkEvent.Loaded(target.number(), identity, data, origin));
    }

    @Override
    public void onPartialResync(String replicationIdOrNull, LinkEvent.Origin origin) {
      tell(new LinkEvent.Continued(target.number(), replicationIdOrNull, origin));
    }

    @Override
    public void stream(CommandBatch batch) {
      tell(new LinkEvent.Stream(target.number(), batch));
    }

    @Override
    public void failed(String reason) {
      lost(reason);
    }
  }
}
