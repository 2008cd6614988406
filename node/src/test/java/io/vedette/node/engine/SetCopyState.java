package io.vedette.node.engine;

import io.vedette.node.engine.admission.CopyState;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Session;
import java.util.function.BooleanSupplier;

/** A copy state that tests can set. By default, everything is allowed. */
public final class SetCopyState implements CopyState {
  public boolean isReplica;
  public boolean isLoading;
  public boolean holdsWrites;
  public boolean holdsCommands;
  public boolean holdsReplies;
  public boolean mayAcknowledge = true;
  public BooleanSupplier lacksMemory = () -> false;
  public BooleanSupplier lacksMemoryForClientState = () -> false;
  public Refusal readRefusal;
  public Refusal fencedReadRefusal;
  public boolean awaitsSuccessor;
  public Refusal writeRefusal;
  public Refusal publishRefusal;

  /** The refusal of scripts that have already been admitted, instead of {@link #writeRefusal}. */
  public Refusal admittedWriteRefusal;

  /** The number of further admission checks that succeed before the lease is about to expire. */
  public long admittedWrites = Long.MAX_VALUE;

  /** A slot that another shard owns; -1 if this shard owns all slots. */
  public int foreignSlot = -1;

  /** The shard's slots; null: all. */
  public SlotSet slots;

  @Override
  public boolean isReplica() {
    return isReplica;
  }

  @Override
  public boolean isLoading() {
    return isLoading;
  }

  @Override
  public boolean lacksMemory() {
    return lacksMemory.getAsBoolean();
  }

  @Override
  public boolean holdsWrites() {
    return holdsWrites;
  }

  @Override
  public boolean holdsCommands() {
    return holdsCommands;
  }

  @Override
  public boolean awaitsFsync() {
    return holdsReplies;
  }

  @Override
  public boolean holdsReplies() {
    return holdsReplies;
  }

  @Override
  public boolean ownsAllSlots() {
    return foreignSlot < 0 && slots == null;
  }

  @Override
  public boolean owns(int slot) {
    return slot != foreignSlot && (slots == null || slots.contains(slot));
  }

  @Override
  public boolean mayAcknowledge() {
    return mayAcknowledge;
  }

  @Override
  public Refusal fencedReadRefusal(Session client) {
    return fencedReadRefusal;
  }

  @Override
  public boolean awaitsSuccessor() {
    return awaitsSuccessor;
  }

  @Override
  public Refusal readRefusal(Session client) {
    return readRefusal;
  }

  @Override
  public Refusal writeRefusal(Session client) {
    return admittedWrites-- > 0
        ? writeRefusal
        : Refusal.of(ErrorCode.READONLY, "The lease is about to expire.");
  }

  @Override
  public Refusal admittedWriteRefusal(Session client) {
    return admittedWriteRefusal == null ? writeRefusal : admittedWriteRefusal;
  }

  @Override
  public Refusal publishRefusal() {
    return publishRefusal;
  }

  @Override
  public boolean lacksMemoryForClientState() {
    return lacksMemoryForClientState.getAsBoolean();
  }
}
