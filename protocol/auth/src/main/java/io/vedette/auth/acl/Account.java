package io.vedette.auth.acl;

/**
 * What a connection holds of its user: always the user as it is now. Gone for good once the user is
 * deleted, also if another of the same name is made later.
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

  void become(User changed) {
    user = changed;
  }

  /** Whether nobody may act for it any more. */
  public boolean isDeleted() {
    return deleted;
  }

  void delete() {
    deleted = true;
  }
}
