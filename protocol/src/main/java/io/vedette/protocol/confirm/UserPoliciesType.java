package io.vedette.protocol.confirm;

import io.vedette.runtime.config.DirectiveType;
import io.vedette.runtime.config.InvalidValueException;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The directive type for per-user write confirmation policies, such as {@code ledger=majority-disk
 * cache=no}. The list may be empty.
 */
public enum UserPoliciesType implements DirectiveType<Map<String, ConfirmPolicy>> {
  INSTANCE;

  @Override
  public Map<String, ConfirmPolicy> parse(
      List<String> arguments, Map<String, ConfirmPolicy> current) throws InvalidValueException {
    Map<String, ConfirmPolicy> policies = new LinkedHashMap<>();
    for (String argument : arguments.equals(List.of("")) ? List.<String>of() : arguments) {
      // A user's name may have an equals sign, a policy's has none.
      int equals = argument.lastIndexOf('=');
      if (equals <= 0) {
        throw new InvalidValueException("'" + argument + "' is not of the form USER=POLICY");
      }
      String user = argument.substring(0, equals);
      String word = argument.substring(equals + 1);
      ConfirmPolicy policy =
          ConfirmPolicy.of(word)
              .orElseThrow(
                  () ->
                      new InvalidValueException(
                          "invalid policy for user '"
                              + user
                              + "': '"
                              + word
                              + "' must be one of the following: "
                              + ConfirmPolicy.words()));
      if (policies.put(user, policy) != null) {
        throw new InvalidValueException("user '" + user + "' is listed more than once");
      }
    }
    return Collections.unmodifiableMap(policies);
  }

  @Override
  public List<String> format(Map<String, ConfirmPolicy> value) {
    return value.isEmpty()
        ? List.of("")
        : value.entrySet().stream().map(e -> e.getKey() + "=" + e.getValue().word()).toList();
  }

  @Override
  public boolean takesSeveral() {
    return true;
  }
}
