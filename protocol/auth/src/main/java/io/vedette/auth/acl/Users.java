package io.vedette.auth.acl;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;

/** The ACL users of a server, always including {@link User#DEFAULT}. Not thread-safe. */
public final class Users {
  private final TreeMap<String, Account> byName = new TreeMap<>();
  private BooleanSupplier allChannelsByDefault = () -> false;

  /** Begins with the default user, who needs no password and may do everything. */
  public Users() {
    byName.put(User.DEFAULT, new Account(unlimited()));
  }

  /**
   * Creates an instance with only the user {@code default}, who has all permissions.
   *
   * @param latin1 its password, one char per byte; empty if it needs none
   */
  public static Users withPassword(String latin1) {
    Users users = new Users();
    users.setDefaultPassword(latin1);
    return users;
  }

  /**
   * Sets the password of the user {@code default}, as {@code requirepass} does.
   *
   * @param latin1 one char per byte; empty if the user needs no password
   */
  public void setDefaultPassword(String latin1) {
    try {
      set(User.DEFAULT, latin1.isEmpty() ? List.of("nopass") : List.of("resetpass", ">" + latin1));
    } catch (AccessRuleException e) {
      throw new IllegalStateException(e);
    }
  }

  private static User unlimited() {
    try {
      return UserRules.apply(
          User.create(User.DEFAULT, true), List.of("on", "nopass", "~*", "&*", "+@all"), true);
    } catch (AccessRuleException e) {
      throw new IllegalStateException(e);
    }
  }

  /** Returns an unregistered account with all permissions, for other cluster processes. */
  public static Account member() {
    return new Account(unlimited());
  }

  /**
   * Creates an unregistered account with these permissions. If they cannot be parsed, the account
   * has no permissions.
   *
   * @param rights ACL rules in the format of {@link User#rights}
   */
  public static Account with(String name, String rights) {
    User nobody = User.create(name, false);
    try {
      return new Account(UserRules.apply(nobody, List.of(rights.split(" ")), false));
    } catch (AccessRuleException e) {
      return new Account(nobody);
    }
  }

  /** Whether new users may use all channels: {@code acl-pubsub-default}. */
  public void allChannelsByDefault(boolean isOn) {
    allChannelsByDefault(() -> isOn);
  }

  /** Reads {@code acl-pubsub-default} each time that a user is created or changed. */
  public void allChannelsByDefault(BooleanSupplier allChannelsByDefault) {
    this.allChannelsByDefault = allChannelsByDefault;
  }

  /** The account of this name; null if there is none. */
  public Account find(String name) {
    return byName.get(name);
  }

  public Account defaultUser() {
    return byName.get(User.DEFAULT);
  }

  /** Returns all accounts, sorted by name. */
  public Collection<Account> all() {
    return byName.values();
  }

  /** Creates or modifies a user. The rules are applied atomically. */
  public Account set(String name, List<String> rules) throws AccessRuleException {
    Account account = byName.get(name);
    User before =
        account == null ? User.create(name, allChannelsByDefault.getAsBoolean()) : account.user();
    User after = UserRules.apply(before, rules, allChannelsByDefault.getAsBoolean());
    if (account == null) {
      account = new Account(after);
      byName.put(name, account);
    } else {
      account.update(after);
    }
    return account;
  }

  /** Deletes a user other than the default one; returns whether there was such a user. */
  public boolean delete(String name) {
    Account account = byName.remove(name);
    if (account != null) {
      account.delete();
    }
    return account != null;
  }

  /** Returns the users as lines of an ACL or configuration file. */
  public List<String> lines() {
    return byName.values().stream()
        .map(Account::user)
        .map(user -> "user " + user.name() + " " + user.rules())
        .toList();
  }

  /**
   * Atomically replaces all users. The default user is reset if no line defines it.
   *
   * @param lines one user per line; empty lines and comments are ignored
   * @return the errors with their line numbers; empty on success
   */
  public List<String> replace(List<String> lines) {
    TreeMap<String, User> loaded = new TreeMap<>();
    List<String> errors = new ArrayList<>();
    for (int i = 0; i < lines.size(); i++) {
      String line = lines.get(i).strip();
      if (line.isEmpty() || line.startsWith("#")) {
        continue;
      }
      String error = take(line.split("\\s+"), loaded);
      if (error != null) {
        errors.add((i + 1) + ": " + error);
      }
    }
    if (errors.isEmpty()) {
      loaded.putIfAbsent(User.DEFAULT, unlimited());
      adopt(loaded);
    }
    return errors;
  }

  private String take(String[] words, TreeMap<String, User> loaded) {
    if (!words[0].equals("user") || words.length < 2) {
      return "should start with user keyword followed by the username";
    }
    if (loaded.containsKey(words[1])) {
      return "Duplicate user '" + words[1] + "' found";
    }
    try {
      User user = User.create(words[1], allChannelsByDefault.getAsBoolean());
      List<String> rules = List.of(words).subList(2, words.length);
      loaded.put(words[1], UserRules.apply(user, rules, allChannelsByDefault.getAsBoolean()));
      return null;
    } catch (AccessRuleException e) {
      return e.getMessage();
    }
  }

  private void adopt(TreeMap<String, User> loaded) {
    for (String name : List.copyOf(byName.keySet())) {
      if (!loaded.containsKey(name)) {
        delete(name);
      }
    }
    loaded.forEach((name, user) -> {
      Account account = byName.get(name);
      if (account == null) {
        byName.put(name, new Account(user));
      } else {
        account.update(user);
      }
    });
  }
}
