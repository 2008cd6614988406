package io.vedette.runtime;

/** The Redis version that Vedette reports to clients and scripts. */
public final class RedisVersion {
  /** Clients choose commands and options by it. */
  public static final String REPORTED = "7.2.4";

  /** The same as scripts compare it: a byte for each part. */
  public static final int NUMBER = 0x00070204;

  private RedisVersion() {}
}
