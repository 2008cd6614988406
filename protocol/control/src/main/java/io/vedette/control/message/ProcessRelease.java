package io.vedette.control.message;

import io.vedette.protocol.topology.FeatureLevel;
import io.vedette.runtime.Release;

/**
 * The release that a process runs.
 *
 * @param featureLevel the highest level that it supports
 */
public record ProcessRelease(String version, FeatureLevel featureLevel) {
  public static final ProcessRelease OWN =
      new ProcessRelease(Release.VERSION, FeatureLevel.SUPPORTED);

  /** This release reports no level, and the version number of 0.5. */
  public static final ProcessRelease RELEASE_0_6 =
      new ProcessRelease("0.6.0", FeatureLevel.RELEASE_0_6);

  void write(WireWriter out) {
    out.writeString(version);
    out.writeLong(featureLevel.number());
  }

  static ProcessRelease read(WireReader in) {
    String version = in.readString();
    return in.hasMore() ? new ProcessRelease(version, new FeatureLevel(in.readInt())) : RELEASE_0_6;
  }
}
