package io.vedette.node.engine.admission;

import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.Users;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Session;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;

/**
 * Resolves the user on whose behalf a proxy sends a command (see {@link ProxyCommands#FOR}). The
 * proxy includes the user's ACL rules with each command, so a change takes effect here as soon as
 * it does on the proxy. Confined to the shard's thread.
 */
public final class ProxiedUsers {
  /** The size of the LRU cache of parsed ACL rules. */
  private static final int REMEMBERED = 256;

  private static final String FOR =
      (ProxyCommands.VEDETTE + "|" + ProxyCommands.FOR).toLowerCase(Locale.ROOT);

  private static final int NAME = 2;
  private static final int RIGHTS = 3;
  private static final int COMMAND = 4;

  private final Commands commands;
  private final Map<String, Account> known =
      new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1;

        @Override
        protected boolean removeEldestEntry(Map.Entry<String, Account> eldest) {
          return size() > REMEMBERED;
        }
      };

  public ProxiedUsers(Commands commands) {
    this.commands = commands;
  }

  /**
   * Returns the command to execute. A wrapper is replaced by its inner command, which runs as the
   * named user.
   */
  public CommandSpec effectiveCommand(
      CommandSpec spec, Session session, CommandBatch batch, int command) {
    if (!isWrapper(spec) || session.proxy() == null) {
      return spec;
    }
    // The wrapper grants permissions, so only a user that has all of them may send it.
    boolean isLimited = session.account() != null && !session.account().user().isUnlimited();
    if (isLimited || !spec.accepts(batch.argumentCount(command))) {
      return spec;
    }
    String name = text(batch, command, NAME);
    String rights = text(batch, command, RIGHTS);
    session.impersonate(known.computeIfAbsent(name + ' ' + rights, _ -> Users.with(name, rights)));
    batch.dropFirst(command, COMMAND);
    return commands.resolveNamed(batch, command);
  }

  /** Returns whether the command wraps another one to run it as a given user. */
  public static boolean isWrapper(CommandSpec spec) {
    return spec != null && spec.name().equals(FOR);
  }

  /** Strips the wrapper from a command and returns its user. */
  public static Account unwrap(CommandBatch batch, int command) {
    Account account = Users.with(text(batch, command, NAME), text(batch, command, RIGHTS));
    batch.dropFirst(command, COMMAND);
    return account;
  }

  private static String text(CommandBatch batch, int command, int argument) {
    int from = batch.offset(command, argument);
    int length = batch.length(command, argument);
    return new String(batch.bytes(), from, length, StandardCharsets.ISO_8859_1);
  }
}
