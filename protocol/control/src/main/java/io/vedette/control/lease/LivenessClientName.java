package io.vedette.control.lease;

/** The client name of the idle connection through which a sentinel notices the crash of a copy. */
public final class LivenessClientName {
  private static final String PREFIX = "sentinel-";
  private static final String SUFFIX = "-tripwire";
  private static final int ID_CHARS = 8;
  private static final int LENGTH = PREFIX.length() + ID_CHARS + SUFFIX.length();
  private static final String COMMAND = "SETNAME\r\n$" + LENGTH + "\r\n";

  /** The length of the encoded subcommand {@code SETNAME} with such a name. */
  public static final int REQUEST_BYTES = COMMAND.length() + LENGTH + 2;

  private LivenessClientName() {}

  public static String of(String sentinelId) {
    return PREFIX + sentinelId.substring(0, ID_CHARS) + SUFFIX;
  }

  public static boolean matches(String name) {
    return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
  }

  /** Returns whether the last {@link #REQUEST_BYTES} of some input set such a client name. */
  public static boolean isRequestedBy(String end) {
    return end.startsWith(COMMAND + PREFIX) && end.endsWith(SUFFIX + "\r\n");
  }
}
