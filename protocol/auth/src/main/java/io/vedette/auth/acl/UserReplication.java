package io.vedette.auth.acl;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.function.BiConsumer;

/**
 * Keeps the ACL users of one port in sync with those of the whole database. It publishes local
 * changes and applies changes made in other processes. Confined to the port's thread.
 */
public final class UserReplication {
  /** The tombstone that replaces the rules of a deleted user. */
  public static final String DELETED = "deleted";

  private final Users users;
  private final BiConsumer<String, String> changePublisher;
  private Map<String, String> known;

  /**
   * @param users the configured users
   * @param changePublisher receives the name and the rules, or {@link #DELETED}, of each locally
   *     changed user
   */
  public UserReplication(Users users, BiConsumer<String, String> changePublisher) {
    this.users = users;
    this.changePublisher = changePublisher;
    this.known = present();
  }

  private Map<String, String> present() {
    Map<String, String> present = new HashMap<>();
    users.all().forEach(account -> present.put(account.user().name(), account.user().rules()));
    return present;
  }

  /** Publishes the users that were changed locally. */
  public void publishChanges() {
    Map<String, String> current = present();
    TreeSet<String> names = new TreeSet<>(known.keySet());
    names.addAll(current.keySet());
    for (String name : names) {
      if (!Objects.equals(current.get(name), known.get(name))) {
        changePublisher.accept(name, current.getOrDefault(name, DELETED));
      }
    }
    known = current;
  }

  /**
   * Applies the changes from all processes.
   *
   * @param rules the rules, or {@link #DELETED}, of each user that was ever changed
   * @return whether any local user changed
   */
  public boolean applyRemoteChanges(Map<String, String> rules) {
    boolean isDifferent = false;
    for (Map.Entry<String, String> user : rules.entrySet()) {
      String before = known.getOrDefault(user.getKey(), DELETED);
      if (!before.equals(user.getValue())) {
        take(user.getKey(), user.getValue());
        isDifferent = true;
      }
    }
    known = present();
    return isDifferent;
  }

  private void take(String name, String rules) {
    if (rules.equals(DELETED)) {
      users.delete(name);
      return;
    }
    try {
      users.set(name, List.of(("reset " + rules).split(" ")));
    } catch (AccessRuleException e) {
      // The rules come from a later release. Fail closed: the user cannot log in here.
      users.delete(name);
    }
  }
}
