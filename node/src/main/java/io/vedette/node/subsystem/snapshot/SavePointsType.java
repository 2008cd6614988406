package io.vedette.node.subsystem.snapshot;

import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.util.ArrayList;
import java.util.List;

/**
 * Parses {@code save <seconds> <changes> ...}. Pairs accumulate within and across lines, and an
 * empty string clears all earlier ones. A bare {@code save} clears only the default.
 */
final class SavePointsType implements DirectiveType<SavePoints> {
  private final SavePoints byDefault;

  SavePointsType(SavePoints byDefault) {
    this.byDefault = byDefault;
  }

  @Override
  public SavePoints parse(List<String> arguments, SavePoints current) throws InvalidValueException {
    if (arguments.equals(List.of(""))) {
      return SavePoints.NONE;
    }
    if (arguments.size() % 2 != 0) {
      throw new InvalidValueException("Invalid save parameters");
    }
    List<SavePoints.Point> points = new ArrayList<>();
    for (int i = 0; i < arguments.size(); i += 2) {
      points.add(
          new SavePoints.Point(number(arguments.get(i), 1), number(arguments.get(i + 1), 0)));
    }
    return new SavePoints(points);
  }

  private static long number(String word, int min) throws InvalidValueException {
    try {
      int number = Integer.parseInt(word);
      if (number >= min) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below, with Redis's error text.
    }
    throw new InvalidValueException("Invalid save parameters");
  }

  @Override
  public SavePoints parseLine(List<String> arguments, SavePoints current)
      throws InvalidValueException {
    // Compare by identity: the first save directive replaces the default.
    SavePoints before = current == byDefault ? SavePoints.NONE : current;
    return arguments.equals(List.of("")) ? SavePoints.NONE : before.and(parse(arguments, current));
  }

  @Override
  public List<String> format(SavePoints value) {
    return linesForFile(value).stream().flatMap(List::stream).toList();
  }

  /** Redis 6 accepts only one pair per line. */
  @Override
  public List<List<String>> linesForFile(SavePoints value) {
    return value.isNone()
        ? List.of(List.of(""))
        : value.points().stream()
            .map(p -> List.of(Long.toString(p.seconds()), Long.toString(p.changes())))
            .toList();
  }

  @Override
  public boolean allowsMultipleArguments() {
    return true;
  }

  @Override
  public boolean allowsNoArguments() {
    return true;
  }
}
