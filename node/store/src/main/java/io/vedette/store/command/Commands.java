package io.vedette.store.command;

import io.vedette.protocol.command.CommandCategory;
import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.protocol.command.UnsupportedCommands;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.runtime.RedisVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Consumer;

/**
 * The registry of a shard copy's command handlers, indexed by the entries of the {@link
 * CommandTable}.
 */
public final class Commands {
  private static final CommandHandler ABSENT = Commands::refuseAbsent;

  private final CommandTable table;
  private final CommandHandler[] handlers;

  /** The {@link #after} hooks of commands that have no handler yet. */
  private final Map<CommandSpec, CommandHandler> pendingAfterHooks = new HashMap<>();

  /** The lazily registered groups that have not been needed yet. */
  private final List<Group> groups = new ArrayList<>();

  private boolean allInScripts;
  private ScriptMemoryCheck scriptMemoryCheck = (_, _, _) -> false;
  private ScriptGate scriptGate = ScriptGate.OPEN;
  private RedisVersion reportedVersion = RedisVersion.CURRENT;

  /**
   * The commands by the names that clients and scripts use; null without {@code rename-command}.
   */
  private Map<String, CommandSpec> renamed;

  private record Group(CommandCategory category, Consumer<Commands> registration) {}

  public Commands(CommandTable table) {
    this.table = table;
    this.handlers = new CommandHandler[table.size()];
    for (int id = 0; id < handlers.length; id++) {
      CommandSpec spec = table.byId(id);
      if (spec.has(CommandFlag.ABSENT) && !spec.isContainer()) {
        handlers[id] = ABSENT;
      }
    }
  }

  /** Sets a handler for a command that the table marks as unsupported; null removes it. */
  public Commands overrideUnsupported(String name, CommandHandler handler) {
    CommandSpec spec = table.find(name);
    if (spec == null || !spec.has(CommandFlag.ABSENT)) {
      throw new IllegalArgumentException("command is not marked absent: " + name);
    }
    handlers[spec.id()] = handler == null ? ABSENT : handler;
    return this;
  }

  /** Whether the command is marked as unsupported and has no overriding handler. */
  public boolean isAbsent(CommandSpec spec) {
    return spec.has(CommandFlag.ABSENT) && (spec.isContainer() || handlers[spec.id()] == ABSENT);
  }

  private static void refuseAbsent(Execution x) {
    throw new CommandError(UnsupportedCommands.errorMessage(x.spec()));
  }

  /**
   * Registers a handler. The name is lower case; a subcommand's is {@code container|name}.
   *
   * @throws IllegalArgumentException if the name is unknown or already has a handler
   */
  public Commands register(String name, CommandHandler handler) {
    CommandSpec spec = table.find(name);
    if (spec == null) {
      throw new IllegalArgumentException("not in the command table: " + name);
    }
    if (handlers[spec.id()] != null) {
      throw new IllegalArgumentException("registered twice: " + name);
    }
    CommandHandler more = pendingAfterHooks.remove(spec);
    handlers[spec.id()] = more == null ? handler : both(handler, more);
    return this;
  }

  /**
   * Registers a group of handlers on first use, because creating hundreds of handlers would
   * dominate a copy's startup time.
   *
   * @param category a category that most of these commands have, and few others
   */
  public Commands registerLazily(CommandCategory category, Consumer<Commands> registration) {
    groups.add(new Group(category, registration));
    return this;
  }

  /** Adds a hook that runs after each execution of a command. */
  public Commands after(String name, Runnable more) {
    return afterExecution(name, _ -> more.run());
  }

  /** Like {@link #after}, for a hook that needs the execution. */
  public Commands afterExecution(String name, CommandHandler more) {
    CommandSpec spec = table.find(name);
    CommandHandler first = handlers[spec.id()];
    if (first == null) {
      pendingAfterHooks.merge(spec, more, Commands::both);
    } else {
      handlers[spec.id()] = both(first, more);
    }
    return this;
  }

  private static CommandHandler both(CommandHandler first, CommandHandler more) {
    return x -> {
      first.execute(x);
      more.execute(x);
    };
  }

  /** Sets whether scripts may call {@code noscript} commands. DEBUG enables this for tests. */
  public void allInScripts(boolean allInScripts) {
    this.allInScripts = allInScripts;
  }

  public boolean allInScripts() {
    return allInScripts;
  }

  public CommandTable table() {
    return table;
  }

  /** Applies renames in order, for clients and scripts. Logs and files keep the original names. */
  public void rename(List<CommandRename> changes) {
    if (!changes.isEmpty()) {
      renamed = new HashMap<>();
      table.commands().forEach(spec -> renamed.put(spec.name(), spec));
      changes.forEach(change -> change.apply(renamed));
    }
  }

  /** Returns the original name of a renamed command; null if it is not renamed. */
  public String originalName(CommandSpec spec) {
    if (renamed == null) {
      return null;
    }
    CommandSpec known = spec.container() == null ? spec : spec.container();
    return renamed.get(known.name()) == known ? null : known.name();
  }

  /** Like {@link #resolve}, but honors {@code rename-command}. */
  public CommandSpec resolveNamed(CommandBatch batch, int command) {
    if (renamed == null) {
      return resolve(batch, command);
    }
    String name =
        new String(
            batch.bytes(),
            batch.offset(command, 0),
            batch.length(command, 0),
            StandardCharsets.ISO_8859_1);
    return below(renamed.get(name.toLowerCase(Locale.ROOT)), batch, command);
  }

  /** Returns the spec of a command or its subcommand; null if it is unknown. */
  public CommandSpec resolve(CommandBatch batch, int command) {
    return below(
        table.find(batch.bytes(), batch.offset(command, 0), batch.length(command, 0)),
        batch,
        command);
  }

  private static CommandSpec below(CommandSpec spec, CommandBatch batch, int command) {
    if (spec == null || !spec.isContainer()) {
      return spec;
    }
    if (spec.has(CommandFlag.OF_SENTINELS)) {
      return null;
    }
    if (batch.argumentCount(command) > 1) {
      CommandSpec sub =
          spec.subcommand(batch.bytes(), batch.offset(command, 1), batch.length(command, 1));
      return sub != null ? sub : spec;
    }
    return spec;
  }

  /** The handler of a spec, or null if this process does not execute it. */
  public CommandHandler handler(CommandSpec spec) {
    CommandHandler handler = handlers[spec.id()];
    return handler != null || groups.isEmpty() ? handler : ofGroups(spec);
  }

  private CommandHandler ofGroups(CommandSpec spec) {
    for (Group group : List.copyOf(groups)) {
      if (spec.has(group.category)) {
        begin(group);
      }
    }
    while (handlers[spec.id()] == null && !groups.isEmpty()) {
      begin(groups.getFirst());
    }
    return handlers[spec.id()];
  }

  private void begin(Group group) {
    groups.remove(group);
    group.registration.accept(this);
  }

  /** Returns the Redis version whose commands the copy claims to have. */
  public RedisVersion reportedVersion() {
    return reportedVersion;
  }

  public void reportedVersion(RedisVersion version) {
    reportedVersion = version;
  }

  public ScriptGate scriptGate() {
    return scriptGate;
  }

  public void setScriptGate(ScriptGate gate) {
    scriptGate = gate;
  }

  public ScriptMemoryCheck scriptMemoryCheck() {
    return scriptMemoryCheck;
  }

  public void setScriptMemoryCheck(ScriptMemoryCheck check) {
    scriptMemoryCheck = check;
  }
}
