package io.vedette.node.subsystem.acl;

import java.io.IOException;

/** Persists ACL users across restarts. */
public interface UserStore {
  /**
   * Loads all stored users, or none on failure.
   *
   * @throws IOException with a message for the operator
   */
  void load() throws IOException;

  /**
   * Saves the current users.
   *
   * @throws IOException with a message for the operator
   */
  void save() throws IOException;
}
