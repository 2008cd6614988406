package io.vedette.node.engine.reply;

import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.store.command.Session;

/**
 * Tells the engine how many shard copies or disks must have a write before a reply may reveal it.
 * Called for every command, so it must be cheap. Confined to the shard's thread.
 */
public interface WriteConfirmation {
  /** The implementation that requires no confirmation. */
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
        public long swapExposedOffset(long next) {
          return Durability.NOTHING;
        }

        @Override
        public void request(ConfirmPolicy policy) {
          // No reply waits for a confirmation.
        }
      };

  /**
   * Whether any client's replies may have to wait. If not, the other methods need not be called.
   */
  boolean isOn();

  /** Returns the policy that the client's writes must satisfy before they are acknowledged. */
  ConfirmPolicy writePolicy(Session client);

  /** Returns the policy that other clients' writes must satisfy before this client may see them. */
  ConfirmPolicy readPolicy(Session client);

  /** Returns the policy that writes must satisfy before push messages may reveal them. */
  ConfirmPolicy pushPolicy();

  /**
   * Returns the stream offset up to which accesses to the data have exposed changes since the
   * previous call; {@link Durability#NOTHING} if they exposed no recent change.
   *
   * @param next the new value of the exposed offset, so that an enclosing script or EXEC can
   *     restore its own value after a nested command
   */
  long swapExposedOffset(long next);

  /** Called when a reply starts to wait for a confirmation under this policy. */
  void request(ConfirmPolicy policy);
}
