package io.vedette.sentinel.api;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.docs.CommandDoc;
import io.vedette.protocol.command.docs.CommandDocs;
import io.vedette.protocol.command.docs.DocsReply;
import io.vedette.protocol.resp.ReplyBuffer;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Stream;

/** INFO, ROLE, COMMAND and SHUTDOWN. */
final class ServerCommands {
  private final ApiContext context;
  private final Collection<ApiCommand> commands;

  /**
   * @param commands a live view of all commands
   */
  ServerCommands(ApiContext context, Collection<ApiCommand> commands) {
    this.context = context;
    this.commands = commands;
  }

  List<ApiCommand> all() {
    return List.of(
        ApiCommand.of("info", this::info),
        ApiCommand.of("role", this::role),
        describing(),
        ApiCommand.of("shutdown", this::shutdown));
  }

  /** Returns the implementation of COMMAND. */
  ApiCommand describing() {
    return ApiCommand.of("command", this::command);
  }

  private void info(SentinelSession session, String[] args, ReplyBuffer out) {

    InfoReport.Facts facts = InfoReport.Facts.of(context);
    ViewReply.send(
        context.control(),
        session,
        (views, reply) ->
            reply.verbatim(
                new InfoReport(
                        facts,
                        InfoReport.ofDatabase(
                            views,
                            context.control().backupStatus(),
                            context.control().siteStatus()))
                    .render(args)));
  }

  private void role(SentinelSession session, String[] args, ReplyBuffer out) {
    ViewReply.sendValue(
        context.control(), session, views -> List.of("sentinel", views.byName().keySet()));
  }

  private void shutdown(SentinelSession session, String[] args, ReplyBuffer out) {
    for (int i = 1; i < args.length; i++) {
      String option = args[i].toLowerCase(Locale.ROOT);
      if (!List.of("save", "nosave", "now", "force").contains(option)) {
        out.error("ERR syntax error");
        return;
      }
    }
    session.closing = true;
    context.control().shutdown();
  }

  private void command(SentinelSession session, String[] args, ReplyBuffer out) {
    String subcommand = args.length > 1 ? args[1].toLowerCase(Locale.ROOT) : "info";
    List<String> names = args.length > 2 ? List.of(args).subList(2, args.length) : commandNames();
    switch (subcommand) {
      case "count" -> out.integer(commands.size());
      case "list" -> {
        List<String> all =
            commands.stream()
                .flatMap(each -> Stream.concat(Stream.of(each), each.subcommands().stream()))
                .map(ApiCommand::name)
                .toList();
        out.array(all.size());
        all.forEach(out::bulk);
      }
      case "info" -> {
        out.array(names.size());
        names.forEach(name -> describe(find(name), out));
      }
      case "docs" -> docs(names, out);
      default -> out.error("ERR unknown subcommand '" + args[1] + "'. Try COMMAND HELP.");
    }
  }

  private List<String> commandNames() {
    return commands.stream().map(ApiCommand::name).toList();
  }

  private ApiCommand find(String name) {
    return commands.stream()
        .flatMap(command -> Stream.concat(Stream.of(command), command.subcommands().stream()))
        .filter(command -> command.name().equalsIgnoreCase(name))
        .findFirst()
        .orElse(null);
  }

  private static void describe(ApiCommand command, ReplyBuffer out) {
    if (command == null) {
      out.nullArray();
      return;
    }
    out.array(10);
    out.bulk(command.name());
    out.integer(command.spec().arity());
    List<String> flags =
        Stream.of(CommandFlag.values())
            .filter(flag -> flag.isShown() && command.spec().has(flag))
            .map(CommandFlag::text)
            .toList();
    out.set(flags.size());
    flags.forEach(out::simple);
    out.integer(0);
    out.integer(0);
    out.integer(0);
    out.set(0);
    out.array(0);
    out.array(0);
    out.array(0);
  }

  private void docs(List<String> names, ReplyBuffer out) {
    CommandDocs docs = CommandDocs.standard();
    List<ApiCommand> known =
        names.stream()
            .map(this::find)
            .filter(command -> command != null && docs.find(command.name()) != null)
            .toList();
    out.map(known.size());
    for (ApiCommand command : known) {
      List<CommandDoc> within =
          command.subcommands().stream()
              .map(subcommand -> docs.find(subcommand.name()))
              .filter(Objects::nonNull)
              .toList();
      DocsReply.write(out, docs.find(command.name()), within);
    }
  }
}
