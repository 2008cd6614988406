package io.vedette.node.engine;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.store.command.Session;

/**
 * Tells the engine how many shard copies or disks must have a write before a reply may reveal it.
 * Called for every command, so it must be cheap. Confined to the shard's thread.
 */
public interface WriteConfirmation {
  /** One process is enough. */
  WriteConfirmation NONE =
      new WriteConfirmation() {
        @Override
        public boolean isOn() {
          return false;
        }

        @Override
        public ConfirmPolicy writePolicy(Session client) {
          return ConfirmPolicy.NO;
        }

        @Override
        public ConfirmPolicy readPolicy(Session client) {
          return ConfirmPolicy.NO;
        }

        @Override
        public ConfirmPolicy pushPolicy() {
          return ConfirmPolicy.NO;
        }

        @Override
        public long offsetExposedBy(CommandSpec spec, CommandBatch batch, int command) {
          return Durability.NOTHING;
        }

        @Override
        public void request(ConfirmPolicy policy) {
          // Nobody waits.
        }
      };

  /** Whether anybody's replies wait at present; if not, nothing else need be asked. */
  boolean isOn();

  /** Who must have what a client writes before it hears of it. */
  ConfirmPolicy writePolicy(Session client);

  /** Who must have what others wrote before this client may see it. */
  ConfirmPolicy readPolicy(Session client);

  /** The same for messages and events. */
  ConfirmPolicy pushPolicy();

  /**
   * Up to where in the stream stand changes that a command has shown; {@link Durability#NOTHING}:
   * it has shown none that were made lately.
   */
  long offsetExposedBy(CommandSpec spec, CommandBatch batch, int command);

  /** Called when a reply starts to wait for a confirmation under this policy. */
  void request(ConfirmPolicy policy);
}
