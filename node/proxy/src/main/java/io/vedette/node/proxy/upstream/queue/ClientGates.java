package io.vedette.node.proxy.upstream.queue;

import java.util.LinkedHashMap;
import java.util.SequencedMap;

/**
 * Keeps the {@link MessageGate}s that one client's next messages must pass. The gates of one
 * connection open in order, so its latest is enough. Confined to its event loop.
 */
public final class ClientGates {
  /** The closed gates; null until the first message is overdue. */
  private SequencedMap<Carrier, MessageGate> lastMessages;

  private MessageGate subscriptions;

  ClientGates() {}

  /** Records that a command on this connection is answered before its messages are published. */
  public void followMessage(MessageGate published, Carrier carrier) {
    if (lastMessages == null) {
      lastMessages = new LinkedHashMap<>();
    }
    lastMessages.put(carrier, published);
    published.afterOpen(() -> lastMessages.remove(carrier, published));
  }

  /** Records that a transaction starts before the earlier subscriptions are confirmed. */
  public void followSubscriptions(MessageGate confirmed) {
    subscriptions = confirmed;
  }

  public boolean hasClosedGate() {
    return hasOverdueMessage() || isClosed(subscriptions);
  }

  /** Runs a task when one of the closed gates opens. The task must check for another. */
  public void afterNextGate(Runnable task) {
    (hasOverdueMessage() ? lastMessages.firstEntry().getValue() : subscriptions).afterOpen(task);
  }

  /** Makes a master keep the messages of the client's next command until the gates are open. */
  void pauseForwardingAt(Carrier carrier) {
    // A master forwards its own messages in order.
    if (hasOverdueMessage()) {
      lastMessages.entrySet().stream()
          .filter(it -> it.getKey() != carrier)
          .forEach(it -> carrier.pauseForwardingUntil(it.getValue()));
    }
    if (isClosed(subscriptions)) {
      carrier.pauseForwardingUntil(subscriptions);
    }
  }

  private boolean hasOverdueMessage() {
    return lastMessages != null && !lastMessages.isEmpty();
  }

  private static boolean isClosed(MessageGate gate) {
    return gate != null && !gate.isOpen();
  }
}
