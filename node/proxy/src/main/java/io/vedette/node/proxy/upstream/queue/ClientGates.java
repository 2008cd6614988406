package io.vedette.node.proxy.upstream.queue;

/**
 * Keeps the {@link MessageGate}s that one client's next messages must pass. The latest gate of each
 * kind is enough, because it opens after the earlier ones. Confined to its event loop.
 */
public final class ClientGates {
  private MessageGate lastMessage;
  private Carrier lastMessageCarrier;
  private MessageGate subscriptions;

  ClientGates() {}

  /** Records that a command on this connection is answered before its messages are published. */
  public void followMessage(MessageGate published, Carrier carrier) {
    lastMessage = published;
    lastMessageCarrier = carrier;
  }

  /** Records that a transaction starts before the earlier subscriptions are confirmed. */
  public void followSubscriptions(MessageGate confirmed) {
    subscriptions = confirmed;
  }

  public boolean hasClosedGate() {
    return isClosed(lastMessage) || isClosed(subscriptions);
  }

  /** Runs a task when one of the closed gates opens. The task must check for another. */
  public void afterNextGate(Runnable task) {
    (isClosed(lastMessage) ? lastMessage : subscriptions).afterOpen(task);
  }

  /** Makes a master keep the messages of the client's next command until the gates are open. */
  void pauseForwardingAt(Carrier carrier) {
    // A master forwards its own messages in order.
    if (isClosed(lastMessage) && carrier != lastMessageCarrier) {
      carrier.pauseForwardingUntil(lastMessage);
    }
    if (isClosed(subscriptions)) {
      carrier.pauseForwardingUntil(subscriptions);
    }
  }

  private static boolean isClosed(MessageGate gate) {
    return gate != null && !gate.isOpen();
  }
}
