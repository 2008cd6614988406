package io.vedette.node.engine;

import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Session;
import java.util.function.BooleanSupplier;

/** What a copy may do, as a test sets it; everything at first. */
public final class SetCopyState implements CopyState {
  public boolean isReplica;
  public boolean isLoading;
  public boolean holdsWrites;
  public boolean holdsCommands;
  public boolean holdsReplies;
  public boolean mayAcknowledge = true;
  public BooleanSupplier lacksMemory = () -> false;
  public String readRefusal;
  public String fencedReadRefusal;
  public boolean awaitsSuccessor;
  public String writeRefusal;
  public String publishRefusal;

  /** A slot of another shard's; -1: this shard has all. */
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
  public String fencedReadRefusal(Session client) {
    return fencedReadRefusal;
  }

  @Override
  public boolean awaitsSuccessor() {
    return awaitsSuccessor;
  }

  @Override
  public String readRefusal(Session client) {
    return readRefusal;
  }

  @Override
  public String writeRefusal(Session client) {
    return writeRefusal;
  }

  @Override
  public String publishRefusal() {
    return publishRefusal;
  }
}
