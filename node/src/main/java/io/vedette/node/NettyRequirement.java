package io.vedette.node;

/** Detects an application that has replaced Netty with an older version. */
final class NettyRequirement {
  /** The version in {@code pom.xml}. */
  static final String VERSION = "4.2.22.Final";

  /** A class that Netty 4.1 lacks. */
  private static final String MARKER = "io/netty/channel/IoHandlerFactory.class";

  private NettyRequirement() {}

  /** Throws IllegalStateException with the remedy if Netty is too old. */
  static void check(ClassLoader loader) {
    if (loader.getResource(MARKER) == null) {
      throw new IllegalStateException(
          "Vedette needs Netty 4.2, but the class path has an older version. With Spring Boot, set"
              + " the Maven or Gradle property netty.version to "
              + VERSION
              + ". Otherwise import io.netty:netty-bom:"
              + VERSION
              + " before other BOMs. Or replace vedette-node with vedette-embedded-cluster, which"
              + " has its own Netty.");
    }
  }
}
