package io.vedette.auth.acl;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** Applies the rules of {@code ACL SETUSER} to a user: all of them or none. */
public final class UserRules {
  private final boolean allChannelsByDefault;
  private final String name;
  private boolean enabled;
  private boolean needsNoPassword;
  private boolean skipsSanitizing;
  private final List<PasswordHash> passwords;
  private final AclSelectorRules own;
  private final List<AclSelector> others;

  private UserRules(User user, boolean allChannelsByDefault) {
    this.allChannelsByDefault = allChannelsByDefault;
    this.name = user.name();
    this.enabled = user.enabled();
    this.needsNoPassword = user.needsNoPassword();
    this.skipsSanitizing = user.skipsSanitizing();
    this.passwords = new ArrayList<>(user.passwords());
    this.own = user.selectors().getFirst().change();
    this.others = new ArrayList<>(user.selectors().subList(1, user.selectors().size()));
  }

  /**
   * Returns the user with these rules applied.
   *
   * @param allChannelsByDefault the {@code acl-pubsub-default} for new users and selectors
   * @throws AccessRuleException for the first invalid rule, which it names
   */
  public static User apply(User user, List<String> rules, boolean allChannelsByDefault)
      throws AccessRuleException {
    UserRules changed = new UserRules(user, allChannelsByDefault);
    for (String rule : joined(rules)) {
      try {
        changed.apply(rule);
      } catch (AccessRuleException e) {
        throw new AccessRuleException(
            "Error in ACL SETUSER modifier '" + rule + "': " + e.getMessage());
      }
    }
    return changed.user();
  }

  /** Joins the arguments of each parenthesized selector into one rule. */
  private static List<String> joined(List<String> rules) throws AccessRuleException {
    List<String> joined = new ArrayList<>();
    StringBuilder open = null;
    String first = null;
    for (String rule : rules) {
      if (open != null) {
        open.append(' ').append(rule);
      } else if (rule.startsWith("(") && !rule.endsWith(")")) {
        open = new StringBuilder(rule);
        first = rule;
      } else {
        joined.add(rule);
      }
      if (open != null && rule.endsWith(")")) {
        joined.add(open.toString());
        open = null;
      }
    }
    if (open != null) {
      throw new AccessRuleException(
          "Unmatched parenthesis in acl selector starting at '" + first + "'.");
    }
    return joined;
  }

  private User user() {
    List<AclSelector> selectors = new ArrayList<>(others);
    selectors.addFirst(new AclSelector(own));
    return new User(name, enabled, needsNoPassword, skipsSanitizing, passwords, selectors);
  }

  private void apply(String rule) throws AccessRuleException {
    switch (rule.toLowerCase(Locale.ROOT)) {
      case "" -> {}
      case "on" -> enabled = true;
      case "off" -> enabled = false;
      case "nopass" -> passwords(true);
      case "resetpass" -> passwords(false);
      case "sanitize-payload" -> skipsSanitizing = false;
      case "skip-sanitize-payload" -> skipsSanitizing = true;
      case "clearselectors" -> others.clear();
      case "reset" -> reset();
      default -> applyValue(rule);
    }
  }

  private void applyValue(String rule) throws AccessRuleException {
    String value = rule.substring(1);
    switch (rule.charAt(0)) {
      case '>' -> add(PasswordHash.of(value));
      case '#' -> add(PasswordHash.parse(value));
      case '<' -> remove(PasswordHash.of(value));
      case '!' -> remove(PasswordHash.parse(value));
      case '(' -> others.add(selector(value));
      default -> own.apply(rule);
    }
  }

  private void passwords(boolean needsNone) {
    needsNoPassword = needsNone;
    passwords.clear();
  }

  private void add(PasswordHash password) {
    needsNoPassword = false;
    if (!passwords.contains(password)) {
      passwords.add(password);
    }
  }

  private void remove(PasswordHash password) throws AccessRuleException {
    if (!passwords.remove(password)) {
      throw new AccessRuleException(
          "The password you are trying to remove from the user does not exist");
    }
  }

  private AclSelector selector(String text) throws AccessRuleException {
    if (!text.endsWith(")")) {
      throw new AccessRuleException(AclSelectorRules.SYNTAX);
    }
    AclSelectorRules rules = new AclSelectorRules();
    rules.channels(allChannelsByDefault);
    for (String rule : text.substring(0, text.length() - 1).split(" +")) {
      if (!rule.isEmpty()) {
        rules.apply(rule);
      }
    }
    return new AclSelector(rules);
  }

  private void reset() throws AccessRuleException {
    passwords(false);
    own.keys(false);
    own.channels(allChannelsByDefault);
    own.apply("-@all");
    own.apply("alldbs");
    enabled = false;
    skipsSanitizing = false;
    others.clear();
  }
}
