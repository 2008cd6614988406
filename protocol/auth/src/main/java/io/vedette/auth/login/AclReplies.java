package io.vedette.auth.login;

import io.vedette.auth.acl.AccessRuleException;
import io.vedette.auth.acl.Account;
import io.vedette.auth.acl.AclDenial;
import io.vedette.auth.acl.AclSelector;
import io.vedette.auth.acl.PasswordHash;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.Users;
import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.HelpReply;
import io.vedette.protocol.resp.ReplyBuffer;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.function.Predicate;

/**
 * Implements the {@code ACL} subcommands for shard copies, proxies and sentinels. {@code ACL LOAD}
 * and {@code ACL SAVE} return an error here; a server with an {@code aclfile} handles them itself.
 */
public final class AclReplies {
  /** The subcommands that are answered here. */
  public static final List<String> NAMES =
      List.of(
          "cat", "deluser", "dryrun", "genpass", "getuser", "help", "list", "load", "log", "save",
          "setuser", "users", "whoami");

  private static final ErrorReply NO_FILE =
      new ErrorReply(
          "ERR This Redis instance is not configured to use an ACL file. You may want to specify"
              + " users via the ACL SETUSER command and then issue a CONFIG REWRITE (assuming you"
              + " have a Redis configuration file set) in order to store users in the Redis"
              + " configuration.");

  private static final String[] HELP = {
    "CAT [<category>]",
    "    List all ACL categories, or all commands in <category>.",
    "DELUSER <username> [<username> ...]",
    "    Delete users and close their connections.",
    "DRYRUN <username> <command> [<arg> ...]",
    "    Return whether the user can execute the given command, without executing it.",
    "GENPASS [<bits>]",
    "    Generate a secure random password of 256 bits, or of <bits> bits.",
    "GETUSER <username>",
    "    Get the user's details.",
    "LIST",
    "    Show users details in config file format.",
    "LOAD",
    "    Reload users from the ACL file.",
    "LOG [<count> | RESET]",
    "    Show or reset the ACL log entries.",
    "SAVE",
    "    Save the current users to the ACL file.",
    "SETUSER <username> <attribute> [<attribute> ...]",
    "    Create or modify a user with the specified attributes.",
    "USERS",
    "    List all the registered usernames.",
    "WHOAMI",
    "    Return the current connection username.",
  };

  private static final int DEFAULT_BITS = 256;
  private static final int MAX_BITS = 4096;
  private static final int BITS_PER_DIGIT = 4;
  private static final int FIRST_RULE = 3;

  private final SecureRandom random = new SecureRandom();
  private final Users users;
  private final AccessGuard access;
  private final Predicate<CommandSpec> commands;
  private final Runnable changed;

  /**
   * @param commands selects the commands that this port supports
   * @param changed runs after each change to the users
   */
  public AclReplies(
      Users users, AccessGuard access, Predicate<CommandSpec> commands, Runnable changed) {
    this.users = users;
    this.access = access;
    this.commands = commands;
    this.changed = changed;
  }

  /**
   * Handles one of the {@link #NAMES}.
   *
   * @return false for any other subcommand
   * @throws ErrorReply to reply with an error
   */
  public boolean answer(Request x, ClientState requester) {
    switch (x.spec().ownName()) {
      case "cat" -> cat(x);
      case "deluser" -> delete(x);
      case "dryrun" -> dryRun(x, requester.nextDatabase());
      case "genpass" -> generate(x);
      case "getuser" -> get(x);
      case "help" -> HelpReply.write(x.reply(), "acl", HELP);
      case "list" -> bulks(x.reply(), users.lines());
      case "load", "save" -> throw NO_FILE;
      case "log" -> AclLog.answer(x, access.log(), access.wallMs());
      case "setuser" -> set(x);
      case "users" -> bulks(x.reply(), users.all().stream().map(a -> a.user().name()).toList());
      case "whoami" -> whoAmI(x, requester.account());
      default -> {
        return false;
      }
    }
    return true;
  }

  private void cat(Request x) {
    if (x.argumentCount() > 3) {
      throw x.subcommandSyntax();
    }
    List<String> names = new ArrayList<>();
    if (x.argumentCount() == 2) {
      Arrays.stream(CommandCategory.values()).map(CommandCategory::text).forEach(names::add);
    } else {
      CommandCategory category = category(x.text(2));
      CommandTable table = CommandTable.standard();
      for (int id = 0; id < table.size(); id++) {
        if (table.byId(id).has(category)
            && table.byId(id).isListed()
            && commands.test(table.byId(id))) {
          names.add(table.byId(id).name());
        }
      }
    }
    bulks(x.reply(), names);
  }

  private static CommandCategory category(String name) {
    return Arrays.stream(CommandCategory.values())
        .filter(each -> each.text().equals(name.toLowerCase(Locale.ROOT)))
        .findFirst()
        .orElseThrow(() -> new ErrorReply("ERR Unknown category '" + name + "'"));
  }

  private static void bulks(ReplyBuffer reply, List<String> texts) {
    reply.array(texts.size());
    texts.forEach(text -> reply.bulk(text.getBytes(StandardCharsets.ISO_8859_1)));
  }

  /** Writes a string with one char per byte. */
  private static void bulk(ReplyBuffer reply, String latin1) {
    reply.bulk(latin1.getBytes(StandardCharsets.ISO_8859_1));
  }

  private void delete(Request x) {
    List<String> names = latin1(x, 2);
    if (names.contains(User.DEFAULT)) {
      throw new ErrorReply("ERR The 'default' user cannot be removed");
    }
    long deleted = names.stream().filter(users::delete).count();
    changed.run();
    x.reply().integer(deleted);
  }

  private void dryRun(Request x, int database) {
    Account account = users.find(latin1(x, 2).getFirst());
    if (account == null) {
      throw new ErrorReply("ERR User '" + x.text(2) + "' not found");
    }
    CommandBatch command = new CommandBatch();
    for (int i = FIRST_RULE; i < x.argumentCount(); i++) {
      command.add(x.copy(i));
    }
    command.complete();
    CommandSpec spec = known(command);
    if (spec == null) {
      throw new ErrorReply("ERR Command '" + x.text(FIRST_RULE) + "' not found");
    }
    if (!spec.accepts(command.argumentCount(0))) {
      throw new ErrorReply("ERR wrong number of arguments for '" + spec.name() + "' command");
    }
    AclDenial denial = account.user().denial(spec, command, 0, database);
    if (denial == null) {
      x.reply().ok();
    } else {
      bulk(x.reply(), denial.toAdministrator(account.user().name()));
    }
  }

  private CommandSpec known(CommandBatch command) {
    CommandSpec spec =
        CommandTable.standard().find(command.bytes(), command.offset(0, 0), command.length(0, 0));
    if (spec != null && spec.isContainer() && command.argumentCount(0) > 1) {
      spec = spec.subcommand(command.bytes(), command.offset(0, 1), command.length(0, 1));
    }
    return spec != null && commands.test(spec) ? spec : null;
  }

  private void generate(Request x) {
    if (x.argumentCount() > 3) {
      throw x.subcommandSyntax();
    }
    long bits = x.argumentCount() == 3 ? x.integer(2) : DEFAULT_BITS;
    if (bits < 1 || bits > MAX_BITS) {
      throw new ErrorReply(
          "ERR ACL GENPASS argument must be the number of bits for the output password, a positive"
              + " number up to 4096");
    }
    int digits = ((int) bits + BITS_PER_DIGIT - 1) / BITS_PER_DIGIT;
    byte[] bytes = new byte[(digits + 1) / 2];
    random.nextBytes(bytes);
    x.reply().bulk(HexFormat.of().formatHex(bytes).substring(0, digits));
  }

  private void get(Request x) {
    Account account = users.find(latin1(x, 2).getFirst());
    ReplyBuffer reply = x.reply();
    if (account == null) {
      reply.nullBulk();
      return;
    }
    User user = account.user();
    List<AclSelector> selectors = user.selectors();
    reply.map(3 + selectorFields(selectors.getFirst()));
    reply.bulk("flags");
    reply.set(user.flags().size());
    user.flags().forEach(reply::bulk);
    reply.bulk("passwords");
    bulks(reply, user.passwords().stream().map(PasswordHash::toString).toList());
    selector(reply, selectors.getFirst());
    reply.bulk("selectors");
    reply.array(selectors.size() - 1);
    for (AclSelector each : selectors.subList(1, selectors.size())) {
      reply.map(selectorFields(each));
      selector(reply, each);
    }
  }

  private static void selector(ReplyBuffer reply, AclSelector selector) {
    reply.bulk("commands");
    bulk(reply, selector.commandRules());
    reply.bulk("keys");
    bulk(reply, selector.keyRules());
    reply.bulk("channels");
    bulk(reply, selector.channelRules());
    selector
        .databaseRule()
        .ifPresent(rule -> {
          reply.bulk("databases");
          reply.bulk(rule.equals("resetdbs") ? "" : rule);
        });
  }

  /** The field {@code databases} is left out unless it is used, because older clients reject it. */
  private static int selectorFields(AclSelector selector) {
    return selector.databaseRule().isPresent() ? 4 : 3;
  }

  private void set(Request x) {
    List<String> words = latin1(x, 2);
    String name = words.getFirst();
    if (name.chars().anyMatch(c -> c == 0 || Character.isWhitespace(c))) {
      throw new ErrorReply("ERR Usernames can't contain spaces or null characters");
    }
    try {
      users.set(name, words.subList(1, words.size()));
    } catch (AccessRuleException e) {
      throw new ErrorReply("ERR " + e.getMessage());
    }
    changed.run();
    x.reply().ok();
  }

  /** Returns the arguments from this index onward, with one char per byte. */
  private static List<String> latin1(Request x, int from) {
    List<String> texts = new ArrayList<>();
    for (int i = from; i < x.argumentCount(); i++) {
      texts.add(new String(x.copy(i), StandardCharsets.ISO_8859_1));
    }
    return texts;
  }

  private static void whoAmI(Request x, Account account) {
    if (account == null) {
      x.reply().nullBulk();
    } else {
      bulk(x.reply(), account.user().name());
    }
  }
}
