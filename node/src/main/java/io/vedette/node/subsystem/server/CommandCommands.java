package io.vedette.node.subsystem.server;

import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.KeyPosition;
import io.vedette.protocol.command.KeySpec;
import io.vedette.protocol.command.VariableKeyFlags;
import io.vedette.protocol.command.docs.CommandDoc;
import io.vedette.protocol.command.docs.CommandDocs;
import io.vedette.protocol.command.docs.DocsReply;
import io.vedette.runtime.glob.Glob;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.HelpText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.IntStream;

/**
 * Implements COMMAND and its subcommands. It lists only the commands that this process executes,
 * and omits internal commands and those without a handler.
 */
public final class CommandCommands {
  /** The argument index of the inspected command in {@code COMMAND GETKEYS}. */
  private static final int COMMAND = 2;

  private final Commands commands;

  private CommandCommands(Commands commands) {
    this.commands = commands;
  }

  /** Adds the handlers. Other commands may be registered before or after. */
  public static void register(Commands commands) {
    CommandCommands own = new CommandCommands(commands);
    commands
        .register("command", own::all)
        .register("command|count", x -> x.reply().integer(own.shown().size()))
        .register("command|info", own::info)
        .register("command|list", own::list)
        .register("command|docs", own::docs)
        .register("command|getkeys", x -> own.getKeys(x, false))
        .register("command|getkeysandflags", x -> own.getKeys(x, true))
        .register("command|help", HelpText.handler(HELP))
        // Modules are not supported, but many tools list them on connect.
        .register("module|list", x -> x.reply().array(0));
  }

  private List<CommandSpec> shown() {
    return commands.table().commands().stream().filter(this::isShown).toList();
  }

  private boolean isShown(CommandSpec spec) {
    return spec.isListed()
        && (spec.subcommands().stream().anyMatch(this::isShown)
            || !commands.isAbsent(spec) && commands.handler(spec) != null);
  }

  /**
   * Whether this is a documented Vedette command. Those are not listed, but COMMAND DOCS describes
   * them when asked by name.
   */
  private static boolean isDocumentedExtension(CommandSpec spec) {
    return spec.has(CommandFlag.OURS) && CommandDocs.standard().find(spec.name()) != null;
  }

  private void all(Execution x) {
    List<CommandSpec> specs = shown();
    x.reply().array(specs.size());
    specs.forEach(spec -> CommandReplies.describe(x.reply(), spec));
  }

  private void info(Execution x) {
    if (x.argumentCount() == 2) {
      all(x);
      return;
    }
    x.reply().array(x.argumentCount() - 2);
    for (int i = 2; i < x.argumentCount(); i++) {
      CommandSpec spec = named(x, i);
      if (spec == null) {
        x.reply().nullBulk();
      } else {
        CommandReplies.describe(x.reply(), spec);
      }
    }
  }

  private CommandSpec named(Execution x, int argument) {
    CommandSpec spec = commands.table().find(x.text(argument));
    return spec != null && isShown(spec) ? spec : null;
  }

  private void list(Execution x) {
    List<String> names = new ArrayList<>();
    Predicate<CommandSpec> wanted = filter(x);
    for (CommandSpec spec : shown()) {
      if (wanted.test(spec)) {
        names.add(spec.name());
      }
      spec.subcommands().stream()
          .filter(this::isShown)
          .filter(wanted)
          .forEach(sub -> names.add(sub.name()));
    }
    x.reply().array(names.size());
    names.forEach(x.reply()::bulk);
  }

  private static Predicate<CommandSpec> filter(Execution x) {
    if (x.argumentCount() == 2) {
      return spec -> true;
    }
    if (x.argumentCount() != 5 || !x.is(2, "FILTERBY")) {
      throw CommandError.SYNTAX;
    }
    if (x.is(3, "MODULE")) {
      return spec -> false;
    }
    if (x.is(3, "ACLCAT")) {
      String name = x.text(4);
      return spec ->
          Arrays.stream(CommandCategory.values())
              .anyMatch(category -> category.text().equalsIgnoreCase(name) && spec.has(category));
    }
    if (x.is(3, "PATTERN")) {
      byte[] pattern = x.copy(4);
      return spec -> {
        byte[] name = spec.name().getBytes(StandardCharsets.US_ASCII);
        return Glob.matches(pattern, 0, pattern.length, name, 0, name.length, true);
      };
    }
    throw CommandError.SYNTAX;
  }

  private void docs(Execution x) {
    List<CommandSpec> specs = shown();
    if (x.argumentCount() > 2) {
      specs =
          IntStream.range(2, x.argumentCount())
              .mapToObj(i -> commands.table().find(x.text(i)))
              .filter(spec -> spec != null && (isShown(spec) || isDocumentedExtension(spec)))
              .toList();
    }
    x.reply().map(specs.size());
    specs.forEach(spec -> DocsReply.write(x.reply(), doc(spec), subcommandDocs(spec)));
  }

  private List<CommandDoc> subcommandDocs(CommandSpec spec) {
    return spec.subcommands().stream().filter(this::isShown).map(CommandCommands::doc).toList();
  }

  private static CommandDoc doc(CommandSpec spec) {
    return CommandDocs.standard().find(spec.name());
  }

  private void getKeys(Execution x, boolean withFlags) {
    CommandSpec spec = commands.table().find(x.bytes(), x.offset(2), x.length(2));
    if (spec != null && spec.isContainer() && x.argumentCount() > 3) {
      CommandSpec sub = spec.subcommand(x.bytes(), x.offset(3), x.length(3));
      spec = sub == null && commands.handler(spec) == null ? null : sub == null ? spec : sub;
    }
    if (spec == null || spec.isInternal()) {
      throw new CommandError("ERR Invalid command specified");
    }
    if (spec.keySpecs().isEmpty()) {
      throw new CommandError("ERR The command has no key arguments");
    }
    int arguments = x.argumentCount() - 2;
    if (!spec.accepts(arguments)) {
      throw new CommandError("ERR Invalid number of arguments specified for command");
    }
    replyKeys(x, spec, withFlags);
  }

  private static void replyKeys(Execution x, CommandSpec spec, boolean withFlags) {
    int keys = spec.keysIn(x.batch(), x.commandIndex(), COMMAND).length;
    boolean isShort = spec.keySpecs().stream().anyMatch(some -> lacksDeclaredKeys(x, some));
    if (isShort || keys == 0 && !spec.has(CommandFlag.NO_MANDATORY_KEYS)) {
      throw new CommandError("ERR Invalid arguments specified for command");
    }
    x.reply().array(keys);
    for (KeySpec some : spec.keySpecs()) {
      for (int key : some.place().in(x.batch(), x.commandIndex(), COMMAND)) {
        if (withFlags) {
          x.reply().array(2);
        }
        x.reply().bulk(x.bytes(), x.offset(key + COMMAND), x.length(key + COMMAND));
        if (withFlags) {
          CommandReplies.statuses(x.reply(), "", flags(x, spec, some));
        }
      }
    }
  }

  /** Whether numkeys is nonzero but the keys are missing. */
  private static boolean lacksDeclaredKeys(Execution x, KeySpec keys) {
    return keys.place() instanceof KeyPosition.Counted counted
        && x.argumentCount() > counted.countAt() + COMMAND
        && !x.is(counted.countAt() + COMMAND, "0")
        && counted.in(x.batch(), x.commandIndex(), COMMAND).length == 0;
  }

  private static List<String> flags(Execution x, CommandSpec spec, KeySpec keys) {
    return VariableKeyFlags.appliesTo(keys)
        ? VariableKeyFlags.of(spec, x.batch(), x.commandIndex(), COMMAND).flags()
        : keys.flags();
  }

  private static final String[] HELP = {
    "(no subcommand)",
    "    Return details about all commands.",
    "COUNT",
    "    Return the number of commands.",
    "LIST [FILTERBY (MODULE <name>|ACLCAT <category>|PATTERN <pattern>)]",
    "    Return the command names, optionally filtered.",
    "INFO [<command-name> ...]",
    "    Return details about the given commands (default: all).",
    "DOCS [<command-name> ...]",
    "    Return documentation for the given commands (default: all).",
    "GETKEYS <full-command>",
    "    Return the keys of a full command.",
    "GETKEYSANDFLAGS <full-command>",
    "    Return the keys of a full command and their access flags.",
  };
}
