package io.vedette.protocol.command;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * The metadata of all commands: name, arity, flags, key positions, ACL categories and tips.
 *
 * <p>It is used for routing, {@code COMMAND}, the checks before execution and replication. The data
 * comes from the resource {@code commands.table}, whose header describes the columns. Immutable and
 * thread-safe.
 */
public final class CommandTable {
  private static final String RESOURCE = "commands.table";

  private final List<CommandSpec> commands;
  private final CommandSpec[] all;
  private final CommandIndex index;

  private CommandTable(List<CommandSpec> all) {
    this.all = all.toArray(CommandSpec[]::new);
    List<CommandSpec> top = new ArrayList<>();
    for (CommandSpec spec : all) {
      if (spec.container() == null) {
        top.add(spec);
      }
    }
    this.commands = List.copyOf(top);
    this.index = new CommandIndex(commands);
  }

  /** Returns the built-in table, which is loaded on first use. */
  public static CommandTable standard() {
    return Standard.TABLE;
  }

  /**
   * Parses text in the format of {@code commands.table}.
   *
   * @throws IllegalArgumentException identifying the malformed line
   */
  public static CommandTable parse(String text) {
    return new CommandTable(new CommandTableParser(text).parse());
  }

  /** Looks up a command, ignoring case; null if there is none. */
  public CommandSpec find(byte[] data, int offset, int length) {
    return index.find(data, offset, length);
  }

  /**
   * The command or subcommand of this name ({@code get}, {@code CLIENT|ID}), null if there is none.
   * For start-up and tests; requests are looked up by their bytes.
   */
  public CommandSpec find(String name) {
    int bar = name.indexOf('|');
    byte[] bytes = name.getBytes(StandardCharsets.ISO_8859_1);
    if (bar < 0) {
      return find(bytes, 0, bytes.length);
    }
    CommandSpec container = find(bytes, 0, bar);
    return container == null ? null : container.subcommand(bytes, bar + 1, bytes.length - bar - 1);
  }

  /** The commands without their subcommands, in the order of the table, internal ones included. */
  public List<CommandSpec> commands() {
    return commands;
  }

  public CommandSpec byId(int id) {
    return all[id];
  }

  /** Number of commands and subcommands. */
  public int size() {
    return all.length;
  }

  private static final class Standard {
    static final CommandTable TABLE = load();

    private static CommandTable load() {
      try (InputStream in = CommandTable.class.getResourceAsStream(RESOURCE)) {
        if (in == null) {
          throw new IllegalStateException("missing classpath resource " + RESOURCE);
        }
        return parse(new String(in.readAllBytes(), StandardCharsets.ISO_8859_1));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
