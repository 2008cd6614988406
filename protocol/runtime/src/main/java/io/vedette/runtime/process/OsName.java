package io.vedette.runtime.process;

/** Formats the operating system's name, release and architecture as {@code uname} does. */
public final class OsName {
  private OsName() {}

  public static String text() {
    String architecture = System.getProperty("os.arch");
    return System.getProperty("os.name")
        + " "
        + System.getProperty("os.version")
        + " "
        + (architecture.equals("amd64") ? "x86_64" : architecture);
  }
}
