package io.vedette.protocol.confirm;

import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * The directive type for per-user policies, such as {@code ledger=majority-disk cache=no}. The list
 * may be empty.
 */
public final class UserPoliciesType<P> implements DirectiveType<Map<String, P>> {
  /** The type of {@code confirm-writes-users}. */
  public static final UserPoliciesType<ConfirmPolicy> CONFIRM =
      new UserPoliciesType<>(ConfirmPolicy::of, ConfirmPolicy::word, ConfirmPolicy.words());

  private final Function<String, Optional<P>> parser;
  private final Function<P, String> formatter;
  private final String allowedWords;

  public UserPoliciesType(
      Function<String, Optional<P>> parser, Function<P, String> formatter, String allowedWords) {
    this.parser = parser;
    this.formatter = formatter;
    this.allowedWords = allowedWords;
  }

  @Override
  public Map<String, P> parse(List<String> arguments, Map<String, P> current)
      throws InvalidValueException {
    Map<String, P> policies = new LinkedHashMap<>();
    for (String argument : arguments.equals(List.of("")) ? List.<String>of() : arguments) {
      // A user name may contain an equals sign, but a policy name cannot.
      int equals = argument.lastIndexOf('=');
      if (equals <= 0) {
        throw new InvalidValueException("'" + argument + "' is not of the form USER=POLICY");
      }
      String user = argument.substring(0, equals);
      String word = argument.substring(equals + 1);
      P policy =
          parser
              .apply(word)
              .orElseThrow(() ->
                  new InvalidValueException(
                      "invalid policy for user '"
                          + user
                          + "': '"
                          + word
                          + "' must be one of the following: "
                          + allowedWords));
      if (policies.put(user, policy) != null) {
        throw new InvalidValueException("user '" + user + "' is listed more than once");
      }
    }
    return Collections.unmodifiableMap(policies);
  }

  @Override
  public List<String> format(Map<String, P> value) {
    return value.isEmpty()
        ? List.of("")
        : value.entrySet().stream()
            .map(e -> e.getKey() + "=" + formatter.apply(e.getValue()))
            .toList();
  }

  @Override
  public boolean allowsMultipleArguments() {
    return true;
  }
}
