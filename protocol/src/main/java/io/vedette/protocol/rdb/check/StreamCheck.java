package io.vedette.protocol.rdb.check;

import io.vedette.protocol.rdb.Slice;
import io.vedette.protocol.rdb.error.RdbException;
import io.vedette.protocol.rdb.stream.StreamVisitor;
import java.util.HashSet;
import java.util.OptionalLong;
import java.util.Set;

/**
 * Validates a stream in an RDB. It keeps only the pending entries of a consumer group, to compare
 * them with those of the group's consumers.
 */
final class StreamCheck implements StreamVisitor {
  private final Set<Id> pendingOfGroup = new HashSet<>();

  @Override
  public void node(Id id, Slice listpack) {
    // StreamReader has already validated the node.
  }

  @Override
  public void ids(Id last, Id first, Id maxDeleted, long entriesAdded) {
    // The ids need no further validation.
  }

  @Override
  public void group(Slice name, Id lastDelivered, OptionalLong entriesRead) {
    pendingOfGroup.clear();
  }

  @Override
  public void pending(Id id, long timeMs, long deliveries) throws RdbException {
    if (!pendingOfGroup.add(id)) {
      throw new RdbException("Duplicated global PEL entry loading stream consumer group");
    }
  }

  @Override
  public void consumer(Slice name, long seenTimeMs, long activeTimeMs) {
    // Only the consumer's pending entries are checked.
  }

  @Override
  public void pendingForConsumer(Id id) throws RdbException {
    if (!pendingOfGroup.contains(id)) {
      throw new RdbException("Consumer entry not found in group global PEL");
    }
  }

  @Override
  public void releasedEntry(Id id) throws RdbException {
    pendingForConsumer(id);
  }

  @Override
  public void endGroup() {
    // Pending entries without a consumer are ignored.
  }

  @Override
  public Object end(long entries) {
    return entries;
  }
}
