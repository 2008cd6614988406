package io.vedette.runtime.config;

import java.util.List;

/**
 * Parses and formats the values of a directive. Strings have one char per byte.
 *
 * @param <T> the value type, which must be immutable
 */
public interface DirectiveType<T> {
  /**
   * Parses a value.
   *
   * @param arguments exactly one, unless {@link #allowsMultipleArguments} or {@link
   *     #allowsNoArguments}
   * @param current the previous value, for cumulative types
   * @throws InvalidValueException if the arguments are invalid
   */
  T parse(List<String> arguments, T current) throws InvalidValueException;

  /**
   * Parses one line of a file or command line. CONFIG SET uses {@link #parse} instead.
   *
   * @param current the result of the earlier lines; the default instance for the first line
   * @throws InvalidValueException if the arguments are invalid
   */
  default T parseLine(List<String> arguments, T current) throws InvalidValueException {
    return parse(arguments, current);
  }

  /**
   * Formats a value as arguments, which {@code CONFIG GET} joins with spaces. If the list is empty,
   * CONFIG REWRITE omits the directive.
   */
  List<String> format(T value);

  /** Like {@link #format}, but for a file: returns the arguments of each line. */
  default List<List<String>> linesForFile(T value) {
    List<String> arguments = format(value);
    return arguments.isEmpty() ? List.of() : List.of(arguments);
  }

  /** Whether a line may carry more than one argument. */
  default boolean allowsMultipleArguments() {
    return false;
  }

  /** Whether a line may have no arguments. */
  default boolean allowsNoArguments() {
    return false;
  }
}
