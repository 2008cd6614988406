package io.vedette.node.subsystem.acl;

import io.vedette.auth.acl.AccessRuleException;
import io.vedette.auth.acl.User;
import io.vedette.auth.acl.UserRules;
import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.util.ArrayList;
import java.util.List;

/** Parses {@code user <name> <rule> ...} directives; each line defines one user. */
final class UserLinesType implements DirectiveType<List<List<String>>> {
  @Override
  public List<List<String>> parse(List<String> arguments, List<List<String>> current)
      throws InvalidValueException {
    String name = arguments.getFirst();
    if (current.stream().anyMatch(line -> line.getFirst().equals(name))) {
      throw new InvalidValueException("Duplicate user '" + name + "' found");
    }
    try {
      UserRules.apply(User.create(name, false), arguments.subList(1, arguments.size()), false);
    } catch (AccessRuleException e) {
      throw new InvalidValueException(e.getMessage());
    }
    List<List<String>> all = new ArrayList<>(current);
    all.add(List.copyOf(arguments));
    return List.copyOf(all);
  }

  @Override
  public List<String> format(List<List<String>> value) {
    return List.of();
  }

  @Override
  public List<List<String>> linesForFile(List<List<String>> value) {
    return value;
  }

  @Override
  public boolean allowsMultipleArguments() {
    return true;
  }
}
