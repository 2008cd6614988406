package io.vedette.sentinel.redis;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.AskPattern;
import akka.japi.function.Function;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.vedette.runtime.MonotonicClock;
import io.vedette.sentinel.api.ApiIdentity;
import io.vedette.sentinel.api.RedisSentinelBackend;
import io.vedette.sentinel.api.SentinelPort;
import io.vedette.sentinel.redis.RedisSentinelActor.GetMasterNames;
import io.vedette.sentinel.redis.RedisSentinelActor.GetStats;
import io.vedette.sentinel.redis.RedisSentinelActor.HelloReceived;
import io.vedette.sentinel.redis.RedisSentinelActor.HostResolved;
import io.vedette.sentinel.redis.RedisSentinelActor.Subcommand;
import io.vedette.sentinel.redis.RedisSentinelActor.UsersChanged;
import io.vedette.sentinel.redis.core.RedisSentinelEffect;
import io.vedette.transport.Transport;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Forwards client requests, connection events and DNS results to {@link RedisSentinelActor}.
 * Clients that connect before the actor has started wait for it.
 */
final class RedisSentinelAdapter implements RedisSentinelBackend {
  /**
   * The timeout of requests to the actor. The actor answers every request while it runs, so this
   * only has to outlast a process pause.
   */
  private static final Duration ASK_TIMEOUT = Duration.ofHours(1);

  final SentinelPort port;
  private final EventLoop loop;
  private final String clientName;
  private final CompletableFuture<ActorSystem<RedisSentinelActor.Command>> system =
      new CompletableFuture<>();
  private final AtomicReference<List<String>> unsavedUsers = new AtomicReference<>();

  RedisSentinelAdapter(EventLoop loop, ApiIdentity identity) {
    this.loop = loop;
    clientName = "sentinel-" + identity.id().substring(0, 8);
    port =
        new SentinelPort(
            loop, Transport.NIO, identity, this, MonotonicClock::nowMs, System::currentTimeMillis);
  }

  /** Connects this adapter to the running actor. */
  void attach(ActorSystem<RedisSentinelActor.Command> running) {
    system.complete(running);
  }

  private void tell(RedisSentinelActor.Command message) {
    system.thenAccept(running -> running.tell(message));
  }

  private <T> void ask(
      Function<ActorRef<T>, RedisSentinelActor.Command> request, Consumer<T> answer) {
    system
        .thenCompose(running -> AskPattern.ask(running, request, ASK_TIMEOUT, running.scheduler()))
        .thenAccept(answer);
  }

  ServerLinkAdapter link(RedisSentinelEffect.Connect effect) {
    // Connection events must stay in order, which tell() does not guarantee during startup.
    return new ServerLinkAdapter(loop, effect, clientName, system.join());
  }

  void publish(String channel, String message) {
    port.publish(channel, message);
  }

  /** Resolves a host name and sends the result to the actor. */
  void lookUp(String host, Optional<Subcommand> waiting) {
    Transport.NIO
        .connector(loop)
        .config()
        .resolver()
        .getResolver(loop)
        .resolve(InetSocketAddress.createUnresolved(host, 0))
        .addListener(done -> {
          String address =
              done.getNow() instanceof InetSocketAddress found
                  ? NetUtil.toAddressString(found.getAddress())
                  : null;
          tell(new HostResolved(host, address, waiting));
        });
  }

  @Override
  public void executeSubcommand(List<String> args, int protocol, Consumer<byte[]> answer) {
    ask(replyTo -> new Subcommand(args, protocol, replyTo), answer);
  }

  @Override
  public void onUsersChanged(List<String> lines) {
    // Only the newest version is kept, however many changes arrive while the disk is busy.
    if (unsavedUsers.getAndSet(lines) == null) {
      tell(new UsersChanged());
    }
  }

  List<String> takeUnsavedUsers() {
    return unsavedUsers.getAndSet(null);
  }

  @Override
  public void queryMasterNames(Consumer<List<String>> answer) {
    ask(GetMasterNames::new, answer);
  }

  @Override
  public void queryStats(Consumer<Figures> answer) {
    ask(GetStats::new, answer);
  }

  @Override
  public void onHello(String hello) {
    if (system.isDone()) {
      tell(new HelloReceived(hello));
    }
  }

  @Override
  public void shutdown() {
    system.thenAccept(
        running -> CoordinatedShutdown.get(running).run(CoordinatedShutdown.jvmExitReason()));
  }
}
