package io.vedette.node.subsystem.slots;

import io.vedette.node.engine.runtime.SubsystemMessage;
import io.vedette.node.subsystem.replication.common.LinkEvent;

/** An event of the link to the master that slots are imported from. */
record ImportLinkEvent(LinkEvent event) implements SubsystemMessage {
  @Override
  public boolean accessesData() {
    return true;
  }

  @Override
  public long streamBytes() {
    return event.streamBytes();
  }
}
