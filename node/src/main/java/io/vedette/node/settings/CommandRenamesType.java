package io.vedette.node.settings;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import io.vedette.store.command.CommandRename;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Parses {@code rename-command <name> <new name>}. The lines apply in order. */
final class CommandRenamesType implements DirectiveType<List<CommandRename>> {
  @Override
  public List<CommandRename> parse(List<String> arguments, List<CommandRename> current)
      throws InvalidValueException {
    if (arguments.size() != 2) {
      throw new InvalidValueException("wrong number of arguments");
    }
    List<CommandRename> all = new ArrayList<>(current);
    all.add(
        new CommandRename(
            arguments.get(0).toLowerCase(Locale.ROOT), arguments.get(1).toLowerCase(Locale.ROOT)));
    Map<String, CommandSpec> names =
        CommandTable.standard().commands().stream()
            .collect(Collectors.toMap(CommandSpec::name, Function.identity()));
    try {
      all.forEach(rename -> rename.apply(names));
    } catch (IllegalArgumentException e) {
      throw new InvalidValueException(e.getMessage());
    }
    return List.copyOf(all);
  }

  @Override
  public List<String> format(List<CommandRename> value) {
    return List.of();
  }

  @Override
  public boolean allowsMultipleArguments() {
    return true;
  }
}
