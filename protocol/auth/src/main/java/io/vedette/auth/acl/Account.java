package io.vedette.auth.acl;

/**
 * A connection's reference to its ACL user, which always resolves to the user's current definition.
 * Deleting the user invalidates the account permanently, even if a user with the same name is
 * created later.
 */
public final class Account {
  private User user;
  private boolean deleted;

  Account(User user) {
    this.user = user;
  }

  public User user() {
    return user;
  }

  void update(User changed) {
    user = changed;
  }

  public boolean isDeleted() {
    return deleted;
  }

  void delete() {
    deleted = true;
  }
}
