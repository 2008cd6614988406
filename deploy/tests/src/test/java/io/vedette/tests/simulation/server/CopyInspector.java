package io.vedette.tests.simulation.server;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.node.subsystem.control.role.CopyRoleControllerAccess;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.transaction.CommitRecord;
import io.vedette.store.type.list.ListValue;
import io.vedette.tests.simulation.disk.SimDisk;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** Reads the memory of a running shard copy, for the checks of invariants. */
public final class CopyInspector {
  private final SimCopy copy;
  private final Keyspace data;

  CopyInspector(SimCopy copy) {
    this(copy, copy.keyspace());
  }

  private CopyInspector(SimCopy copy, Keyspace data) {
    this.copy = copy;
    this.data = data;
  }

  /** Shows the data that a power failure could leave now; empty if the copy has no AOF. */
  public Optional<CopyInspector> afterPowerLoss() {
    if (progress().fsyncedOffset() <= 0) {
      return Optional.empty();
    }
    SimDisk disk = node().disk().copy();
    disk.losePower(node().scheduler().random());
    return node().load(disk, shard()).map(stored -> new CopyInspector(copy, stored));
  }

  public SimNode node() {
    return copy.node();
  }

  public String shard() {
    return copy.shard();
  }

  public Endpoint port() {
    return copy.port();
  }

  /** The shard in the last topology that the copy has applied. */
  public Optional<Shard> knownShard() {
    return CopyRoleControllerAccess.shard(role());
  }

  public CopyRoleController role() {
    return copy.parts().control().control();
  }

  /** The slots for which the copy would accept a write now. */
  public SlotSet servedSlots() {
    return mayAcknowledge() && !role().isHandingOver()
        ? knownShard().map(Shard::slots).orElse(SlotSet.NONE)
        : SlotSet.NONE;
  }

  public boolean mayAcknowledge() {
    return role().mayAcknowledge(node().monotonicMs());
  }

  /** What the copy would answer to a fence now. */
  public ReplicationProgress progress() {
    return CopyRoleControllerAccess.progress(role(), node().monotonicMs());
  }

  public long writtenOffset() {
    return copy.parts().replication().writtenOffset();
  }

  public boolean hasLock(String transaction) {
    return data.locks().get(transaction) != null;
  }

  public boolean hasCommitRecord(String transaction) {
    return data.commitRecords().get(transaction) != null;
  }

  /** Returns whether the copy has a commit record with operations for the participant. */
  public boolean isCommitting(String transaction, String participant) {
    return data.commitRecords().get(transaction) instanceof CommitRecord.Current record
        && record.operations().containsKey(participant);
  }

  public boolean hasKey(int database, String key) {
    byte[] name = key.getBytes(StandardCharsets.US_ASCII);
    return data.existing(database) instanceof Database keys
        && keys.peek(name, 0, name.length) != null;
  }

  public boolean hasElement(String key, int index) {
    return listWith(key, index).isPresent();
  }

  /** Does what LINDEX does, ignoring locks and the copy's role. */
  public Optional<String> element(String key, int index) {
    return listWith(key, index)
        .map(list -> new String(list.texts(index, index + 1, false)[0], StandardCharsets.US_ASCII));
  }

  private Optional<ListValue> listWith(String key, int index) {
    byte[] name = key.getBytes(StandardCharsets.US_ASCII);
    return Optional.ofNullable(data.database(0).peek(name, 0, name.length))
        .map(ListValue.KIND::of)
        .filter(list -> index < list.elements());
  }

  @Override
  public String toString() {
    return shard() + " on " + node().host();
  }
}
