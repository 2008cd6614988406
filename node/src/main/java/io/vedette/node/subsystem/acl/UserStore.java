package io.vedette.node.subsystem.acl;

import java.io.IOException;

/** Persists ACL users across restarts. */
public interface UserStore {
  /**
   * Takes the users that it has, all or none.
   *
   * @throws IOException if that cannot be done; the message is for the operator
   */
  void load() throws IOException;

  /**
   * Keeps the users as they are now.
   *
   * @throws IOException if that cannot be done; the message is for the operator
   */
  void save() throws IOException;
}
