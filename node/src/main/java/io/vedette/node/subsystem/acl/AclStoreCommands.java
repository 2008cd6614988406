package io.vedette.node.subsystem.acl;

import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import java.io.IOException;

/** Implements ACL LOAD and ACL SAVE when an ACL file is configured. */
final class AclStoreCommands {
  private final UserStore store;

  AclStoreCommands(UserStore store) {
    this.store = store;
  }

  void load(Execution x) {
    try {
      store.load();
    } catch (IOException e) {
      throw new CommandError(
          "ERR "
              + e.getMessage()
              + " WARNING: ACL errors detected, no change to the previously active ACL rules was"
              + " performed");
    }
    AclCommands.closeForbidden(x);
    x.reply().ok();
  }

  void save(Execution x) {
    try {
      store.save();
    } catch (IOException e) {
      throw new CommandError("ERR There was an error trying to save the ACLs: " + e.getMessage());
    }
    x.reply().ok();
  }
}
