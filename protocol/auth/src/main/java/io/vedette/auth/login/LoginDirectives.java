package io.vedette.auth.login;

import io.vedette.runtime.config.Directive;

/** The authentication directives shared by shard copies, proxies and sentinels. */
public final class LoginDirectives {
  /** The password of the user {@code default}; empty for none. */
  public static final Directive<String> REQUIREPASS = Directive.password("requirepass");

  /** The maximum number of connected clients. */
  public static final Directive<Integer> MAXCLIENTS =
      Directive.integer("maxclients", 10_000, 1, Integer.MAX_VALUE);

  private LoginDirectives() {}
}
