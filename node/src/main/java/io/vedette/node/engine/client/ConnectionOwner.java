package io.vedette.node.engine.client;

/**
 * Receives the socket events of a client connection that the shard has {@linkplain
 * ClientInputQueue#handOver handed over} to another actor. Called on the connection's event loop.
 */
public interface ConnectionOwner {
  /**
   * Receives unparsed input. Reading pauses while too much input has not been reported to {@link
   * io.vedette.store.command.ClientSocket#onInputHandled}.
   */
  void onInput(byte[] bytes);

  /** Called when the connection accepts output again. */
  void onWritable();
}
