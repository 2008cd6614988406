package io.vedette.runtime;

/** Identifies this release of Vedette in {@code --version}, {@code status} and INFO. */
public final class Release {
  /** Equals the version of the Maven project and of the packages. */
  public static final String VERSION = "0.11.0";

  private Release() {}
}
