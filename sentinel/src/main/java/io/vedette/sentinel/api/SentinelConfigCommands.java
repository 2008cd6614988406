package io.vedette.sentinel.api;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.client.ReplyDecoder;
import io.vedette.control.BackupQueries;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.HelpReply;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.topology.DatabaseCheck;
import io.vedette.protocol.topology.DatabaseSize;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.LeavingNodes;
import io.vedette.protocol.topology.SettingOverrides;
import io.vedette.runtime.config.Directive;
import io.vedette.runtime.config.Directives;
import io.vedette.sentinel.backup.BackupConfig;
import io.vedette.sentinel.view.SentinelViews;
import io.vedette.transport.ConnectionDirectives;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * Implements CONFIG for database-wide settings, for clients that do not use a proxy. A master
 * supplies and validates the values. The sentinel's own settings are under SENTINEL CONFIG.
 */
final class SentinelConfigCommands {
  private static final byte[] NO_MASTER =
      "-MASTERDOWN no master is known yet\r\n".getBytes(StandardCharsets.US_ASCII);

  private static final byte[] OK = "+OK\r\n".getBytes(StandardCharsets.US_ASCII);

  /** The index of the first value in {@code CONFIG SET directive value ...}. */
  private static final int FIRST_VALUE = 3;

  /** The changeable directives that both proxies and nodes have. */
  private static final Directives CLIENT_LIMITS =
      Directives.of(LoginDirectives.MAXCLIENTS, ConnectionDirectives.TIMEOUT);

  private final ApiContext context;
  private final SentinelControl control;

  SentinelConfigCommands(ApiContext context) {
    this.context = context;
    this.control = context.control();
  }

  List<ApiCommand> all() {
    return List.of(
        ApiCommand.of("config|get", this::get),
        ApiCommand.of("config|set", this::set),
        ApiCommand.of("config|overrides", (session, _, _) -> listOverrides(session)),
        ApiCommand.of("config|unset", this::unset),
        ApiCommand.of("config|help", (session, args, out) -> help(out)));
  }

  private void get(SentinelSession session, String[] args, ReplyBuffer out) {
    List<String> names = List.of(args).subList(2, args.length);
    if (names.stream().allMatch(BackupQueries::isSetting)) {
      // Reply through the sentinel's queue, so that the reply includes a change that this client
      // has just made.
      ViewReply.sendValue(control, session, _ -> control.backupConfig().get(names));
      return;
    }
    if (!DatabaseSize.NAMES.containsAll(names)) {
      ask(session, args, session.wire::answer);
      return;
    }
    ViewReply.sendValue(
        control,
        session,
        views -> {
          Map<String, String> values = SizeSettings.of(views);
          values.keySet().retainAll(names);
          return values;
        });
  }

  private void set(SentinelSession session, String[] args, ReplyBuffer out) {
    boolean hasSizeSetting = false;
    boolean hasBackupSetting = false;
    for (int i = 2; i < args.length; i += 2) {
      hasSizeSetting |= DatabaseSize.NAMES.contains(args[i].toLowerCase(Locale.ROOT));
      hasBackupSetting |= BackupQueries.isSetting(args[i]);
    }
    if (hasBackupSetting) {
      setBackups(session, List.of(args).subList(2, args.length), out);
    } else if (!hasSizeSetting) {
      change(session, toDatabase(args), names -> broadcastAccepted(args, names));
    } else if (args.length != FIRST_VALUE + 1) {
      out.error(
          "ERR CONFIG SET cannot combine 'shards', 'replicas' or 'nodes' with other"
              + " parameters: set one at a time");
    } else {
      session.defer();
      new SizeSettings(control)
          .change(
              args[2].toLowerCase(Locale.ROOT),
              args[FIRST_VALUE],
              answer -> {
                String line = answer.equals(SizeSettings.OK) ? "+" + answer : "-" + answer;
                session.wire.answer((line + "\r\n").getBytes(StandardCharsets.UTF_8));
              });
    }
  }

  private void setBackups(SentinelSession session, List<String> pairs, ReplyBuffer out) {
    String answer =
        context.users().defaultUserGuard().effectiveUser(session).isUnlimited()
            ? control.backupConfig().set(pairs)
            : BackupQueries.NO_PERMISSION;
    if (answer.equals(BackupConfig.OK)) {
      session.answerAfter(control.deliverSettings(), OK);
    } else {
      out.error(answer);
    }
  }

  private void listOverrides(SentinelSession session) {
    ViewReply.sendValue(
        control,
        session,
        _ -> {
          Map<String, String> overrides =
              SettingOverrides.list(control.storedSettings(), SentinelConfigCommands::isListed);
          if (control.isPasswordOverridden()) {
            overrides.put(SettingOverrides.PASSWORD, "(not shown)");
          }
          return overrides;
        });
  }

  private static boolean isListed(String stored) {
    return BackupQueries.isSetting(stored)
        ? BackupQueries.SETTINGS.contains(stored)
        : !DatabaseSize.NAMES.contains(stored) && !stored.equals(LeavingNodes.SETTING);
  }

  private void unset(SentinelSession session, String[] args, ReplyBuffer out) {
    String name = args[2].toLowerCase(Locale.ROOT);
    Directive<?> limit = CLIENT_LIMITS.find(name);
    if (limit != null) {
      // The limit may lock this sentinel out of the masters too, so none is asked.
      control.removeSetting(SettingOverrides.PROXY_PREFIX + name, limit.defaultValue().toString());
      if (control.storedSettings().containsKey(name)) {
        control.removeSetting(name, limit.defaultValue().toString());
      }
      session.answerAfter(control.deliverSettings(), OK);
    } else if (!BackupQueries.SETTINGS.contains(name)) {
      change(
          session,
          new String[] {ProxyCommands.VEDETTE, ProxyCommands.UNSET, name},
          this::broadcastRemoval);
    } else if (context.users().defaultUserGuard().effectiveUser(session).isUnlimited()) {
      control.backupConfig().configured(name).forEach(control::removeSetting);
      session.answerAfter(control.deliverSettings(), OK);
    } else {
      out.error(BackupQueries.NO_PERMISSION);
    }
  }

  /** Removes the setting that a master has reverted from all other processes. */
  private void broadcastRemoval(String reverted) {
    String[] nameAndValue = reverted.split(" ", 2);
    control.removeSetting(nameAndValue[0], nameAndValue[1]);
  }

  /** Rewrites CONFIG SET as {@code VEDETTE CONFIG}, its database-wide form. */
  private static String[] toDatabase(String[] args) {
    String[] asked = args.clone();
    asked[0] = "VEDETTE";
    asked[1] = "CONFIG";
    return asked;
  }

  /** Broadcasts the settings that a master has accepted to all other processes. */
  private void broadcastAccepted(String[] args, String names) {
    int value = FIRST_VALUE;
    for (String name : names.split(" ")) {
      control.broadcastSetting(name, args[value]);
      value += 2;
    }
  }

  /** Lets a master validate a change, and replies once the reachable processes have it. */
  private void change(SentinelSession session, String[] command, Consumer<String> broadcast) {
    ask(
        session,
        command,
        reply -> {
          if (reply[0] == '-') {
            session.wire.answer(reply);
          } else {
            broadcast.accept(ReplyDecoder.parse(reply, 0, reply.length).text());
            control.deliverSettings().thenRun(() -> session.wire.answer(OK));
          }
        });
  }

  private void ask(SentinelSession session, String[] command, Consumer<byte[]> onReply) {
    session.defer();
    int protocol = session.protocol();
    byte[] request = CommandText.ofUtf8(command);
    control.query(
        SentinelViews::topology,
        topology -> {
          Optional<Endpoint> endpoint =
              topology.shards().stream().findFirst().map(it -> it.masterCopy().endpoint());
          if (endpoint.isPresent()) {
            control.queryCopy(
                endpoint.get(), DatabaseCheck.of(topology), protocol, request, onReply);
          } else {
            session.wire.answer(NO_MASTER);
          }
        });
  }

  private static void help(ReplyBuffer out) {
    HelpReply.write(
        out,
        "config",
        "GET <pattern> [<pattern> ...]",
        "    Return parameters matching the glob-like <pattern> and their values, from"
            + " the master of the first shard.",
        "SET <directive> <value> [<directive> <value> ...]",
        "    Set database-wide parameters, including 'shards' and 'replicas'. For the"
            + " sentinel's own parameters, see SENTINEL CONFIG.",
        "OVERRIDES",
        "    Return the values from CONFIG SET that override the configuration files.",
        "UNSET <directive>",
        "    Remove an override, so that the configuration files apply again.");
  }
}
