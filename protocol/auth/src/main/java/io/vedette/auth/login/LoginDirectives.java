package io.vedette.auth.login;

import io.vedette.runtime.config.Directive;

/** The authentication directives shared by shard copies, proxies and sentinels. */
public final class LoginDirectives {
  /** The default channel permissions of new users. */
  public enum PubSubDefault {
    ALLCHANNELS,
    RESETCHANNELS
  }

  /** The password of the user {@code default}; empty for none. */
  public static final Directive<String> REQUIREPASS = Directive.password("requirepass");

  /** The maximum number of connected clients. */
  public static final Directive<Integer> MAXCLIENTS =
      Directive.integer("maxclients", 10_000, 1, Integer.MAX_VALUE);

  public static final Directive<PubSubDefault> PUBSUB_DEFAULT =
      Directive.choice("acl-pubsub-default", PubSubDefault.RESETCHANNELS);
  public static final Directive<Long> ACLLOG_MAX_LEN =
      Directive.number("acllog-max-len", 128, 0, Long.MAX_VALUE);

  private LoginDirectives() {}
}
