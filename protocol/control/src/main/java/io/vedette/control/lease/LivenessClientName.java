package io.vedette.control.lease;

/** The client name of the idle connection through which a sentinel notices the crash of a copy. */
public final class LivenessClientName {
  private static final String PREFIX = "sentinel-";
  private static final String SUFFIX = "-tripwire";

  private LivenessClientName() {}

  public static String of(String sentinelId) {
    return PREFIX + sentinelId.substring(0, 8) + SUFFIX;
  }

  public static boolean matches(String name) {
    return name.startsWith(PREFIX) && name.endsWith(SUFFIX);
  }
}
