package io.vedette.runtime;

/** The Redis version that Vedette reports to clients and scripts. */
public final class RedisVersion {
  /** Clients use this version to choose commands and options. */
  public static final String REPORTED = "7.2.4";

  /** The version as scripts see it: one byte each for major, minor and patch. */
  public static final int NUMBER = 0x00070204;

  private RedisVersion() {}
}
