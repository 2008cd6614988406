package io.vedette.node.engine;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Session;

/**
 * Rejects commands from directly connected clients for keys that another shard owns. Called for
 * every command, so it must be cheap. Confined to the shard's thread.
 */
public interface SlotGuard {
  /** Every key is this shard's, or nobody minds. */
  SlotGuard NONE =
      new SlotGuard() {
        @Override
        public boolean isOn() {
          return false;
        }

        @Override
        public boolean redirectsClients() {
          return false;
        }

        @Override
        public String refusal(CommandSpec spec, Session session, CommandBatch batch, int command) {
          return null;
        }

        @Override
        public String moved(CommandSpec spec, CommandBatch batch, int command) {
          return null;
        }
      };

  /** What INFO and HELLO call the copy. */
  default String mode() {
    return redirectsClients() ? "cluster" : "standalone";
  }

  /** Whether there may be anything to refuse. */
  boolean isOn();

  /**
   * Whether clients are those of Redis Cluster: they find their way by what is refused, and keep
   * their connections when the copy's role changes.
   */
  boolean redirectsClients();

  /**
   * Why a client is not served here, code word first, such as {@code MOVED <slot> <host:port>};
   * null if it is. EXEC counts as all that was queued.
   */
  String refusal(CommandSpec spec, Session session, CommandBatch batch, int command);

  /**
   * Where the first of a command's keys is that is another shard's, {@code MOVED <slot>
   * <host:port>}; null if none is.
   */
  String moved(CommandSpec spec, CommandBatch batch, int command);
}
