package io.vedette.node.subsystem.acl;

import io.vedette.auth.login.AclReplies;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.util.List;
import java.util.Optional;

/** Implements the ACL command on a shard copy. */
public final class AclCommands {
  private AclCommands() {}

  public static void register(Commands commands, AclReplies answers, Optional<UserStore> store) {
    List<String> ofFile = store.isPresent() ? List.of("load", "save") : List.of();
    for (String name : AclReplies.NAMES) {
      if (ofFile.contains(name)) {
        continue;
      }
      commands.register(
          "acl|" + name,
          x -> {
            answers.answer(x.request(), x.session().client());
            if (name.equals("deluser") || name.equals("setuser")) {
              closeForbidden(x);
            }
          });
    }
    store
        .map(AclStoreCommands::new)
        .ifPresent(
            kept -> commands.register("acl|load", kept::load).register("acl|save", kept::save));
  }

  /** Closes the connections of deleted users and of subscribers that lost channel access. */
  static void closeForbidden(Execution x) {
    for (Session session : List.copyOf(x.server().sessions())) {
      if (!session.isForbidden()) {
        continue;
      }
      if (session == x.session().client()) {
        session.closeAfterReply(true);
      } else {
        x.server().close(session);
      }
    }
  }
}
