package io.vedette.backup.cut;

import io.vedette.client.Reply;
import io.vedette.protocol.slot.KeyPlacement;
import io.vedette.protocol.topology.SlotSet;
import java.io.IOException;
import java.util.Map;

/**
 * A shard's position in a {@link Cut}.
 *
 * @param slots the slots that the shard owns at this position
 * @param hidesOtherSlots whether keys of other slots are leftovers of a migration. Until slots have
 *     moved for the first time, clients that connect directly can store such keys.
 * @param isImporting whether the shard is receiving slots. A backup leaves out their keys, so the
 *     stream cannot be replayed on top of it.
 * @param isRestoring whether the shard has the marker of an unfinished restore
 * @param offset the length of the replication stream up to the cut, in bytes
 * @param placement maps the keys to the slots at this position
 */
public record ShardPosition(
    String shard,
    SlotSet slots,
    boolean hidesOtherSlots,
    boolean isImporting,
    boolean isRestoring,
    String replicationId,
    long offset,
    KeyPlacement placement) {
  /**
   * Returns whether a master's reply to {@code VEDETTE CUT STATE} shows that a failover keeps this
   * position.
   *
   * @throws IOException if that master can no longer confirm it
   */
  public boolean isConfirmedBy(Reply state) throws IOException {
    Map<String, Reply> report = state.fields();
    if (report.isEmpty() || !report.get("replication-id").is(replicationId)) {
      throw new IOException(shard + " lost its master before a cut was confirmed");
    }
    return Long.parseLong(report.get("confirmed-offset").text()) >= offset;
  }
}
