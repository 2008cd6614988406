package io.vedette.runtime.process;

/**
 * Lets a temporary process stop when its parent exits, even if the parent is killed with SIGKILL.
 */
public final class ParentProcess {
  static final String PID_PROPERTY = "vedette.parent.pid";

  private ParentProcess() {}

  /** Returns the JVM option that makes this process the parent of a new one. */
  public static String jvmOption() {
    return "-D" + PID_PROPERTY + "=" + ProcessHandle.current().pid();
  }

  /** Runs an action within seconds of the parent's exit, if this JVM has {@link #jvmOption}. */
  public static void onExit(Runnable action) {
    Long pid = Long.getLong(PID_PROPERTY);
    if (pid != null) {
      ProcessHandle.of(pid).ifPresentOrElse(parent -> parent.onExit().thenRun(action), action);
    }
  }
}
