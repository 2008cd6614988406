package io.vedette.protocol.topology;

/**
 * The messages, records and file formats that the processes of a database may use. The topology
 * records one level, which only rises, and only when every process supports the next one. Before
 * code writes anything that the previous release cannot read, it checks {@link #isAtLeast} on the
 * committed topology.
 */
public record FeatureLevel(int number) {
  /** The level of a topology that records none, and of data that every release can read. */
  public static final FeatureLevel FIRST = new FeatureLevel(1);

  /** Every process runs release 0.10 or later. */
  public static final FeatureLevel RELEASE_0_10 = new FeatureLevel(5);

  /** Every process runs release 0.11 or later. */
  public static final FeatureLevel RELEASE_0_11 = new FeatureLevel(6);

  /** The highest level that this release supports. */
  public static final FeatureLevel SUPPORTED = RELEASE_0_11;

  /** The highest level that the previous release supports. */
  public static final FeatureLevel PREVIOUS_RELEASE = RELEASE_0_10;

  /**
   * The lowest level at which this release serves. It still reads what lower levels have stored.
   */
  public static final FeatureLevel MIN_SERVING = RELEASE_0_10;

  /** What the operator of a cluster with an {@linkplain #isObsolete obsolete} level can do. */
  public static final String OBSOLETE_REMEDY =
      "run 'vedette upgrade finish' with all processes on release "
          + MIN_SERVING.oldestRelease()
          + ", or stop all processes before you upgrade";

  public boolean isAtLeast(FeatureLevel other) {
    return number >= other.number;
  }

  public boolean isObsolete() {
    return !isAtLeast(MIN_SERVING);
  }

  public String describeObsolete() {
    return "feature level " + this + ", and a rolling upgrade needs level " + MIN_SERVING;
  }

  /** Returns the oldest release that can run at this level. */
  public String oldestRelease() {
    return switch (number) {
      case 1 -> "0.6";
      case 2 -> "0.7";
      case 3 -> "0.8";
      case 4 -> "0.9";
      case 5 -> "0.10";
      case 6 -> "0.11";
      default -> "later than " + SUPPORTED.oldestRelease();
    };
  }

  @Override
  public String toString() {
    return Integer.toString(number);
  }
}
