package io.vedette.sentinel.redis;

import akka.actor.typed.ActorRef;
import io.netty.channel.EventLoop;
import io.vedette.client.Reply;
import io.vedette.protocol.resp.CommandText;
import io.vedette.sentinel.redis.RedisSentinelActor.HelloReceived;
import io.vedette.sentinel.redis.RedisSentinelActor.LinkClosed;
import io.vedette.sentinel.redis.RedisSentinelActor.LinkConnected;
import io.vedette.sentinel.redis.RedisSentinelActor.LinkRefused;
import io.vedette.sentinel.redis.RedisSentinelActor.LinkReplied;
import io.vedette.sentinel.redis.core.RedisSentinelEffect;
import io.vedette.sentinel.socket.ReconnectingConnection;
import io.vedette.transport.Transport;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;

/**
 * The connections to one monitored process: one for commands and, for a server, one that subscribes
 * to hello messages.
 */
final class ServerLinkAdapter {
  private interface Listener extends ReconnectingConnection.Listener {
    void replied(Reply reply);
  }

  private static final String HELLO_CHANNEL = "__sentinel__:hello";

  private final ReconnectingConnection commands;
  private final ReconnectingConnection hellos;

  /**
   * @param name identifies the connections in CLIENT LIST
   */
  ServerLinkAdapter(
      EventLoop loop,
      RedisSentinelEffect.Connect effect,
      String name,
      ActorRef<RedisSentinelActor.Command> actor) {
    commands =
        connection(
            loop, effect, greeting(effect, name + "-cmd"), new Commands(effect.link(), actor));
    if (effect.subscribe() == null) {
      hellos = null;
    } else {
      List<String[]> greeting = greeting(effect, name + "-pubsub");
      greeting.add(new String[] {effect.subscribe(), HELLO_CHANNEL});
      hellos = connection(loop, effect, greeting, new Hellos(actor));
    }
  }

  private static ReconnectingConnection connection(
      EventLoop loop,
      RedisSentinelEffect.Connect effect,
      List<String[]> greeting,
      Listener listener) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    greeting.forEach(command -> bytes.writeBytes(CommandText.of(command)));
    return new ReconnectingConnection(
        loop,
        Transport.NIO,
        effect.endpoint(),
        bytes.toByteArray(),
        () -> new RedisReplyParser(greeting.size(), listener::replied),
        listener);
  }

  private static List<String[]> greeting(RedisSentinelEffect.Connect effect, String name) {
    List<String[]> greeting = new ArrayList<>();
    if (!effect.password().isEmpty()) {
      greeting.add(
          effect.user().isEmpty()
              ? new String[] {effect.auth(), effect.password()}
              : new String[] {effect.auth(), effect.user(), effect.password()});
    }
    greeting.add(new String[] {"CLIENT", "SETNAME", name});
    return greeting;
  }

  void open() {
    if (hellos == null) {
      commands.open();
    } else {
      // A sentinel must reach a restarted master before the replicas do.
      commands.openEagerly();
      hellos.open();
    }
  }

  void send(RedisSentinelEffect.Send effect) {
    commands.send(effect.opening(), CommandText.of(effect.words().toArray(String[]::new)));
  }

  void reconnect() {
    commands.reconnect();
    if (hellos != null) {
      hellos.reconnect();
    }
  }

  void close() {
    commands.close();
    if (hellos != null) {
      hellos.close();
    }
  }

  private record Commands(long link, ActorRef<RedisSentinelActor.Command> actor)
      implements Listener {
    @Override
    public void onConnected(String localHost) {
      actor.tell(new LinkConnected(link, localHost));
    }

    @Override
    public void closed() {
      actor.tell(new LinkClosed(link));
    }

    @Override
    public void refused() {
      actor.tell(new LinkRefused(link));
    }

    @Override
    public void replied(Reply reply) {
      actor.tell(new LinkReplied(link, reply));
    }
  }

  private record Hellos(ActorRef<RedisSentinelActor.Command> actor) implements Listener {
    @Override
    public void onConnected(String localHost) {}

    @Override
    public void closed() {}

    @Override
    public void refused() {}

    @Override
    public void replied(Reply reply) {
      // A Pub/Sub message is an array of "message", the channel and the text.
      if (reply.items().size() == 3 && reply.items().get(2) instanceof Reply.Text(String text)) {
        actor.tell(new HelloReceived(text));
      }
    }
  }
}
