package io.vedette.node.subsystem.acl;

import io.vedette.auth.acl.AccessRuleException;
import io.vedette.auth.acl.Users;
import io.vedette.auth.login.AuthRateLimiter;
import io.vedette.auth.login.Authenticator;
import io.vedette.auth.login.LoginDirectives;
import io.vedette.auth.login.LoginDirectives.PubSubDefault;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directive;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Directives for ACL users and their permissions. */
public final class AccessDirectives {
  static final Directive<String> ACL_FILE = Directive.text("aclfile", "").immutable();

  /** The user definitions from the configuration, updated by ACL SETUSER. */
  static final Directive<List<List<String>>> USERS =
      Directive.of("user", new UserLinesType(), List.<List<String>>of()).hidden();

  private AccessDirectives() {}

  /**
   * @throws ConfigException if both {@code user} directives and {@code aclfile} are set
   */
  public static void check(ConfigSet config) throws ConfigException {
    if (!config.get(USERS).isEmpty() && !config.get(ACL_FILE).isEmpty()) {
      throw new ConfigException(
          "'aclfile' cannot be combined with 'user' lines in the configuration; define"
              + " users in only one of the two");
    }
  }

  public static List<Directive<?>> all() {
    return List.of(
        LoginDirectives.REQUIREPASS,
        ACL_FILE,
        LoginDirectives.PUBSUB_DEFAULT,
        LoginDirectives.ACLLOG_MAX_LEN,
        USERS);
  }

  /**
   * Loads the users at startup.
   *
   * @throws IOException if {@code aclfile} cannot be read or has an invalid line
   */
  public static Users users(ConfigSet config) throws IOException {
    Users users = new Users();
    users.allChannelsByDefault(
        config.get(LoginDirectives.PUBSUB_DEFAULT) == PubSubDefault.ALLCHANNELS);
    new Authenticator(users, new AuthRateLimiter())
        .password(config.get(LoginDirectives.REQUIREPASS));
    for (List<String> line : config.get(USERS)) {
      List<String> rules = new ArrayList<>(line);
      String name = rules.removeFirst();
      rules.addFirst("reset");
      try {
        users.set(name, rules);
      } catch (AccessRuleException e) {
        throw new IOException("user " + name + ": " + e.getMessage());
      }
    }
    Optional<UserStore> file = UserFile.of(users, config);
    if (file.isPresent()) {
      file.get().load();
    }
    return users;
  }
}
