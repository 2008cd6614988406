package io.vedette.protocol.command.docs;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.Map;

/**
 * The documentation of commands, by name. It comes from the resource {@code commands.table}, whose
 * header describes the format. Immutable and thread-safe.
 */
public final class CommandDocs {
  private static final String RESOURCE = "/io/vedette/protocol/command/commands.table";

  private final Map<String, CommandDoc> docs;

  private CommandDocs(Map<String, CommandDoc> docs) {
    this.docs = docs;
  }

  /** Returns the built-in documentation, which is loaded on first use. */
  public static CommandDocs standard() {
    return Standard.DOCS;
  }

  /**
   * Parses text in the format of {@code commands.table}.
   *
   * @throws IllegalArgumentException identifying the malformed line
   */
  public static CommandDocs parse(String text) {
    return new CommandDocs(new CommandDocsParser().parse(text));
  }

  /** Looks up a command by its lowercase name; null if it is not documented. */
  public CommandDoc find(String name) {
    return docs.get(name);
  }

  /** Returns all entries. Subcommands follow their container. */
  public Collection<CommandDoc> all() {
    return docs.values();
  }

  private static final class Standard {
    static final CommandDocs DOCS = load();

    private static CommandDocs load() {
      try (InputStream in = CommandDocs.class.getResourceAsStream(RESOURCE)) {
        if (in == null) {
          throw new IllegalStateException("missing classpath resource " + RESOURCE);
        }
        return parse(new String(in.readAllBytes(), StandardCharsets.UTF_8));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }
}
