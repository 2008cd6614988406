package io.vedette.node.engine.runtime;

import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Passes each {@link SubsystemMessage} to the handler of its protocol. Confined to the shard's
 * thread.
 */
public final class MessageRouter {
  private final Map<Class<?>, Consumer<SubsystemMessage>> byProtocol = new IdentityHashMap<>();
  private final Map<Class<?>, Consumer<SubsystemMessage>> byMessageClass = new IdentityHashMap<>();

  /**
   * Registers the handler for all messages of a protocol.
   *
   * @throws IllegalStateException if the protocol already has a handler
   */
  public <M extends SubsystemMessage> void register(Class<M> protocol, Consumer<M> handler) {
    if (byProtocol.put(protocol, message -> handler.accept(protocol.cast(message))) != null) {
      throw new IllegalStateException(protocol.getName() + " already has a handler");
    }
  }

  /**
   * Calls the handler of the message's protocol.
   *
   * @throws IllegalStateException if there is none
   */
  public void dispatch(SubsystemMessage message) {
    Consumer<SubsystemMessage> handler = byMessageClass.get(message.getClass());
    if (handler == null) {
      handler = find(message);
      byMessageClass.put(message.getClass(), handler);
    }
    handler.accept(message);
  }

  private Consumer<SubsystemMessage> find(SubsystemMessage message) {
    for (Map.Entry<Class<?>, Consumer<SubsystemMessage>> protocol : byProtocol.entrySet()) {
      if (protocol.getKey().isInstance(message)) {
        return protocol.getValue();
      }
    }
    throw new IllegalStateException("no subsystem handles " + message.getClass().getName());
  }
}
