package io.vedette.node.engine.admission;

import io.vedette.auth.login.ClientAddress;
import io.vedette.runtime.config.Directive;
import io.vedette.store.command.Session;

/**
 * Controls which clients may use DEBUG ({@code enable-debug-command}) or set protected directives
 * ({@code enable-protected-configs}).
 */
public enum DebugAccess {
  NO,
  YES,

  /** Clients of this machine only. */
  LOCAL;

  public static final Directive<DebugAccess> ENABLE_DEBUG_COMMAND =
      Directive.choice("enable-debug-command", NO).immutable();

  public static final Directive<DebugAccess> ENABLE_PROTECTED_CONFIGS =
      Directive.choice("enable-protected-configs", NO).immutable();

  public boolean allows(Session session) {
    return switch (this) {
      case NO -> false;
      case YES -> true;
      case LOCAL -> ClientAddress.isLoopback(session.remoteAddress());
    };
  }
}
