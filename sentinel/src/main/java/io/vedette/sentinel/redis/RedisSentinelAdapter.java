package io.vedette.sentinel.redis;

import akka.actor.CoordinatedShutdown;
import akka.actor.typed.ActorSystem;
import io.netty.channel.EventLoop;
import io.netty.util.NetUtil;
import io.vedette.sentinel.api.ApiIdentity;
import io.vedette.sentinel.api.RedisSentinelBackend;
import io.vedette.sentinel.api.SentinelPort;
import io.vedette.sentinel.redis.core.RedisSentinelEffect;
import io.vedette.transport.Transport;
import java.net.InetSocketAddress;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;

/**
 * Forwards client requests, connection events and DNS results to {@link RedisSentinelActor}.
 * Clients that connect before the actor has started wait for it.
 */
final class RedisSentinelAdapter implements RedisSentinelBackend {
  final SentinelPort port;
  private final EventLoop loop;
  private final String clientName;
  private final CompletableFuture<ActorSystem<RedisSentinelActor.Input>> system =
      new CompletableFuture<>();
  private final AtomicReference<List<String>> unsavedUsers = new AtomicReference<>();

  RedisSentinelAdapter(EventLoop loop, ApiIdentity identity) {
    this.loop = loop;
    clientName = "sentinel-" + identity.id().substring(0, 8);
    port =
        new SentinelPort(
            loop,
            Transport.NIO,
            identity,
            this,
            RedisSentinelActor::nowMs,
            System::currentTimeMillis);
  }

  /** The watch runs there. */
  void attach(ActorSystem<RedisSentinelActor.Input> running) {
    system.complete(running);
  }

  private void tell(RedisSentinelActor.Task task) {
    system.thenAccept(running -> running.tell(new RedisSentinelActor.Input(task)));
  }

  ServerLinkAdapter link(RedisSentinelEffect.Connect effect) {
    // What a connection brings must stay in order, which tasks that wait do not.
    system.join();
    return new ServerLinkAdapter(
        loop,
        effect,
        clientName,
        task -> tell((actor, nowMs) -> task.accept(actor.sentinelCore, nowMs)));
  }

  void publish(String channel, String message) {
    port.publish(channel, message);
  }

  /** Tells the watch the address that connections to a host go to, and goes on with a task. */
  void lookUp(String host, RedisSentinelActor.Task then) {
    Transport.NIO
        .connector(loop)
        .config()
        .resolver()
        .getResolver(loop)
        .resolve(InetSocketAddress.createUnresolved(host, 0))
        .addListener(
            done -> {
              String address =
                  done.getNow() instanceof InetSocketAddress found
                      ? NetUtil.toAddressString(found.getAddress())
                      : null;
              tell(
                  (actor, nowMs) -> {
                    actor.sentinelCore.onResolved(host, address, nowMs);
                    then.run(actor, nowMs);
                  });
            });
  }

  @Override
  public void executeSubcommand(List<String> args, int protocol, Consumer<byte[]> answer) {
    RedisSentinelActor.Task reply =
        (actor, nowMs) -> answer.accept(actor.answer(args, protocol, nowMs));
    tell(
        (actor, nowMs) ->
            actor
                .sentinelCore
                .hostNeededBy(args)
                .ifPresentOrElse(host -> lookUp(host, reply), () -> reply.run(actor, nowMs)));
  }

  @Override
  public void onUsersChanged(List<String> lines) {
    // Only the newest wait, however many changes come while the disk is busy.
    if (unsavedUsers.getAndSet(lines) == null) {
      tell((actor, nowMs) -> actor.saveUsers(unsavedUsers.getAndSet(null)));
    }
  }

  @Override
  public void queryMasterNames(Consumer<List<String>> answer) {
    tell((actor, nowMs) -> answer.accept(List.copyOf(actor.sentinelCore.names())));
  }

  @Override
  public void queryStats(Consumer<Figures> answer) {
    tell(
        (actor, nowMs) ->
            answer.accept(
                new Figures(
                    actor.sentinelCore.infoLines(),
                    actor.sentinelCore.tiltMs(nowMs),
                    actor.scripts.running(),
                    actor.scripts.queued(),
                    actor.sentinelCore.crashFlags())));
  }

  @Override
  public void onHello(String hello) {
    if (system.isDone()) {
      tell((actor, nowMs) -> actor.sentinelCore.onHello(hello, nowMs));
    }
  }

  @Override
  public void shutdown() {
    system.thenAccept(
        running -> CoordinatedShutdown.get(running).run(CoordinatedShutdown.jvmExitReason()));
  }
}
