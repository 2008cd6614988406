package io.vedette.runtime.config;

import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Pattern;

/**
 * Replaces a value in a file that Redis accepts and Vedette does not support, so that the process
 * starts with a warning. CONFIG SET does not use it.
 */
@FunctionalInterface
public interface Fallback {
  /** Skips the line. */
  Fallback IGNORE = (_, _) -> List.of();

  /** Skips a module, unless its file name suggests that it checks logins or permissions. */
  Fallback OPTIONAL_MODULE =
      ignoringIf(Pattern.compile("(?i)(auth|ldap|acl)[^/]*$").asPredicate().negate());

  /** Lowers a number to the directive's maximum. */
  Fallback MAXIMUM =
      (directive, arguments) ->
          directive.type() instanceof NumberType<?> type
              ? arguments.stream().map(type::capped).toList()
              : arguments;

  /**
   * Returns the arguments to use instead of rejected ones: none to skip the line, or the same ones
   * to refuse it.
   */
  List<String> replace(Directive<?> directive, List<String> arguments);

  /** Replaces the matches of a regular expression in each argument. */
  static Fallback replacing(String regex, String replacement) {
    return (_, arguments) ->
        arguments.stream().map(word -> word.replaceAll(regex, replacement)).toList();
  }

  /** Skips the line if its first argument passes a test. */
  static Fallback ignoringIf(Predicate<String> isHarmless) {
    return (_, arguments) -> isHarmless.test(arguments.getFirst()) ? List.of() : arguments;
  }
}
