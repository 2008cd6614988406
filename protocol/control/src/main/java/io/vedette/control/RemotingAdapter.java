package io.vedette.control;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import io.vedette.control.message.ControlMessage;
import io.vedette.control.message.Role;
import io.vedette.control.wire.Remoting;
import io.vedette.protocol.topology.Endpoint;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Sends control messages through Akka's remoting, to the well-known actors at a control address.
 * Safe for all threads.
 */
final class RemotingAdapter implements Remoting {
  private record Recipient(Role role, Endpoint control) {}

  private final ActorRefResolver resolver;
  private final Map<Recipient, ActorRef<ControlMessage>> recipients = new ConcurrentHashMap<>();

  RemotingAdapter(ActorSystem<?> system) {
    resolver = ActorRefResolver.get(system);
  }

  @Override
  public void send(Role to, Endpoint peer, ControlMessage message) {
    recipients.computeIfAbsent(new Recipient(to, peer), this::resolve).tell(message);
  }

  private ActorRef<ControlMessage> resolve(Recipient recipient) {
    return resolver.resolveActorRef(
        ControlPlane.actorPath(recipient.control().toString(), recipient.role().actorName()));
  }
}
