package io.vedette.runtime.service;

/** Names a process in messages. */
public final class ProcessTitle {
  private ProcessTitle() {}

  /** Returns "node db1", but "node-1" for a name that shows the role. */
  public static String of(String role, String name) {
    return name.startsWith(role) ? name : role + " " + name;
  }
}
