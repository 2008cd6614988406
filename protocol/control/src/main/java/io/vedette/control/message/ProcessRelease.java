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

  void write(WireWriter out) {
    out.writeString(version);
    out.writeLong(featureLevel.number());
  }

  static ProcessRelease read(WireReader in) {
    return new ProcessRelease(in.readString(), new FeatureLevel(in.readInt()));
  }
}
