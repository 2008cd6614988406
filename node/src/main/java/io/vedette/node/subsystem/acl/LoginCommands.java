package io.vedette.node.subsystem.acl;

import io.vedette.auth.login.Login;
import io.vedette.store.command.Commands;

/** Implements AUTH and HELLO on a shard copy. */
public final class LoginCommands {
  private LoginCommands() {}

  public static void register(Commands commands, Login login) {
    commands
        .register("auth", x -> login.auth(x.request(), x.session(), x.nowMs()))
        .register("hello", x -> login.hello(x.request(), x.session(), x.nowMs()));
  }
}
