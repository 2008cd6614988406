package io.vedette.sentinel.api;

import io.vedette.auth.acl.AclDenial;
import io.vedette.auth.login.Request;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ErrorReply;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.Refusals;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.SettingOverrides;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/**
 * Looks up and runs the commands of the Sentinel API, and checks that the client's state allows
 * them.
 */
final class SentinelCommands {
  /** What a RESP2 client may do while it is subscribed. */
  private static final Set<String> WHILE_SUBSCRIBED =
      Set.of("subscribe", "unsubscribe", "psubscribe", "punsubscribe", "ping", "quit", "reset");

  /** Valkey's names of subcommands of SENTINEL. */
  private static final Map<String, String> VALKEY_ALIASES =
      Map.of(
          "primary", "master",
          "primaries", "masters",
          "get-primary-addr-by-name", "get-master-addr-by-name",
          "is-primary-down-by-addr", "is-master-down-by-addr");

  /** Limits the arguments that an unknown-command error quotes. */
  private static final int QUOTED_ARGUMENT_CHARS = 128;

  private final ApiContext context;
  private final Map<String, ApiCommand> commands = new LinkedHashMap<>();
  private final Map<String, ApiCommand> subcommands = new HashMap<>();

  SentinelCommands(ApiContext context) {
    this.context = context;
    new SentinelConnectionCommands(context).all().forEach(this::add);
    new SentinelPubSubCommands(context).all().forEach(this::add);
    new ServerCommands(context, commands.values()).all().forEach(this::add);
    add(ApiCommand.container("client", new SentinelClientCommands(context).all()));
    add(
        ApiCommand.container(
            "acl",
            new SentinelAclCommands(context, this::has, context.users()::publishChanges).all()));
    add(ApiCommand.container("config", new SentinelConfigCommands(context).all()));
    add(ApiCommand.container("sentinel", new SentinelSubcommands(context).all()));
  }

  /** Creates the commands for a sentinel that monitors plain Redis masters. */
  SentinelCommands(ApiContext context, RedisSentinelBackend watch) {
    this.context = context;
    new SentinelConnectionCommands(context).all().forEach(this::add);
    new SentinelPubSubCommands(context).all().forEach(this::add);
    add(new ServerCommands(context, commands.values()).describing());
    add(ApiCommand.container("client", new SentinelClientCommands(context).all()));
    Runnable keep =
        () -> {
          if (context.users().file().isEmpty()) {
            watch.onUsersChanged(context.users().all().lines());
          }
        };
    add(
        ApiCommand.container(
            "acl", new SentinelAclCommands(context, this::has, keep).ofOwnUsers()));
    new RedisSentinelCommands(context, watch).all().forEach(this::add);
  }

  private void add(ApiCommand command) {
    commands.put(command.name(), command);
    command.subcommands().forEach(each -> subcommands.put(each.name(), each));
  }

  private boolean has(CommandSpec spec) {
    return commands.containsKey(spec.name()) || subcommands.containsKey(spec.name());
  }

  /**
   * Runs one command and writes its reply, unless the reply is deferred.
   *
   * @param batch contains only this command
   */
  void execute(SentinelSession session, CommandBatch batch, ReplyBuffer out) {
    String[] args = arguments(batch);
    String name = args[0].toLowerCase(Locale.ROOT);
    ApiCommand command = commands.get(name);
    session.markActive(context.clockMs().getAsLong());
    context.traffic().commands++;
    if (command != null && args.length > 1 && !command.subcommands().isEmpty()) {
      if (name.equals("sentinel")) {
        args[1] = VALKEY_ALIASES.getOrDefault(args[1].toLowerCase(Locale.ROOT), args[1]);
      }
      command = subcommands.get(name + "|" + args[1].toLowerCase(Locale.ROOT));
      if (command == null) {
        out.error(unknownSubcommand(args));
        return;
      }
    }
    session.lastCommand = command == null ? "NULL" : command.name();
    Refusal refusal = refusal(session, command, args, batch);
    if (refusal != null) {
      out.error(refusal);
      return;
    }
    session.asked = new Request(batch, 0, command.spec(), out);
    try {
      command.handler().execute(session, args, out);
    } catch (ErrorReply e) {
      out.error(e.getMessage());
    }
  }

  private static String[] arguments(CommandBatch batch) {
    String[] args = new String[batch.argumentCount(0)];
    for (int i = 0; i < args.length; i++) {
      args[i] =
          new String(batch.bytes(), batch.offset(0, i), batch.length(0, i), StandardCharsets.UTF_8);
    }
    return args;
  }

  private Refusal refusal(
      SentinelSession session, ApiCommand command, String[] args, CommandBatch batch) {
    if (command == null) {
      return unknown(args);
    }
    CommandSpec spec = command.spec();
    if (!spec.accepts(args.length) || hasUnknownFailoverOption(spec, args)) {
      return Refusals.wrongArity(spec.name());
    }
    if (session.mustLogIn() && !spec.has(CommandFlag.NO_AUTH)) {
      return Refusals.NO_AUTH;
    }
    Refusal refusal = permissionRefusal(session, spec, batch);
    if (refusal != null) {
      return refusal;
    }
    if (session.protocol() == 2
        && session.isSubscriber()
        && !WHILE_SUBSCRIBED.contains(spec.name())) {
      return Refusal.of(
          ErrorCode.ERR,
          "Can't execute '"
              + args[0].toLowerCase(Locale.ROOT)
              + "': only (P|S)SUBSCRIBE / (P|S)UNSUBSCRIBE / PING / QUIT / RESET are allowed in"
              + " this context");
    }
    return null;
  }

  private Refusal permissionRefusal(SentinelSession session, CommandSpec spec, CommandBatch batch) {
    Refusal refusal = context.users().defaultUserGuard().refusal(session, spec, batch);
    if (refusal != null) {
      return refusal;
    }
    AclDenial denial = context.users().access().checkAndLog(session, spec, batch, 0);
    if (denial != null) {
      return denial.toRefusal(session.account().user().name());
    }
    String required = SettingOverrides.ALSO_REQUIRED.get(spec.name());
    return required == null
        ? null
        : permissionRefusal(session, subcommands.get(required).spec(), batch);
  }

  /** SENTINEL FAILOVER takes only Valkey's COORDINATED after the name. */
  private static boolean hasUnknownFailoverOption(CommandSpec spec, String[] args) {
    return spec.name().equals("sentinel|failover")
        && args.length > 3
        && (args.length > 4 || !args[3].equalsIgnoreCase("coordinated"));
  }

  private static Refusal unknownSubcommand(String[] args) {
    return Refusal.of(
        ErrorCode.ERR,
        "unknown subcommand '"
            + clip(args[1], 0)
            + "'. Try "
            + args[0].toUpperCase(Locale.ROOT)
            + " HELP.");
  }

  private static Refusal unknown(String[] args) {
    StringBuilder quoted = new StringBuilder();
    for (int i = 1; i < args.length && quoted.length() < QUOTED_ARGUMENT_CHARS; i++) {
      quoted.append('\'').append(clip(args[i], quoted.length())).append("' ");
    }
    return Refusal.of(
        ErrorCode.ERR,
        "unknown command '"
            + clip(args[0], 0)
            + (quoted.isEmpty() ? "'" : "', with args beginning with: " + quoted));
  }

  static String clip(String text, int used) {
    return text.substring(0, Math.min(text.length(), QUOTED_ARGUMENT_CHARS - used));
  }
}
