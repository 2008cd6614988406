package io.vedette.node.engine.admission;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Refusal;
import io.vedette.store.command.Session;

/**
 * Rejects commands from directly connected clients for keys that another shard owns. Called for
 * every command, so it must be cheap. Confined to the shard's thread.
 */
public interface SlotGuard {
  /** A guard that accepts every key. */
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
        public Refusal refusal(CommandSpec spec, Session session, CommandBatch batch, int command) {
          return null;
        }

        @Override
        public Refusal moved(CommandSpec spec, CommandBatch batch, int command) {
          return null;
        }
      };

  /** Returns the server mode that INFO and HELLO report. */
  default String mode() {
    return redirectsClients() ? "cluster" : "standalone";
  }

  /** Returns whether the guard can reject any command. */
  boolean isOn();

  /**
   * Returns whether clients use the Redis Cluster protocol. They follow redirections and stay
   * connected when the copy's role changes.
   */
  boolean redirectsClients();

  /**
   * Returns an error such as {@code MOVED <slot> <host:port>}, or null if the command may run here.
   * For EXEC, it checks all queued commands.
   */
  Refusal refusal(CommandSpec spec, Session session, CommandBatch batch, int command);

  /** Returns the MOVED error for the first key that another shard owns; null if there is none. */
  Refusal moved(CommandSpec spec, CommandBatch batch, int command);
}
