package io.vedette.auth.login;

import io.vedette.runtime.config.Directive;

/** The authentication directives shared by shard copies, proxies and sentinels. */
public final class LoginDirectives {
  /** Password of the user default; empty: none is asked for. */
  public static final Directive<String> REQUIREPASS = Directive.password("requirepass");

  /** Most clients at a time. */
  public static final Directive<Integer> MAXCLIENTS =
      Directive.integer("maxclients", 10_000, 1, Integer.MAX_VALUE);

  private LoginDirectives() {}
}
