package io.vedette.control;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.Release;
import io.vedette.runtime.process.MemberContext;
import java.net.InetSocketAddress;
import java.util.Map;
import java.util.TreeMap;

/** Builds the Akka configuration of a process: for its own actors, and for its membership. */
public final class ControlPlane {
  /** Name of the actor system in every process; part of every path. */
  public static final String SYSTEM_NAME = "vedette";

  /** Name of the well-known actor of a proxy process. */
  public static final String PROXY_ACTOR = "proxy";

  /** Name of the well-known actor of a sentinel process. */
  public static final String SENTINEL_ACTOR = "sentinel";

  /** Rounds timers up to 50 ms, so that timers that are close together share a wake-up. */
  public static final Config COARSE_TIMERS =
      ConfigFactory.parseString("akka.scheduler.tick-duration = 50ms");

  private static final String RESOURCE = "vedette-control-plane.conf";
  private static final String EMBEDDED = "vedette-embedded.conf";
  private static final String MEMBERSHIP = "vedette-membership.conf";

  private ControlPlane() {}

  /**
   * Returns the Akka configuration of a process's local actors.
   *
   * @param additions settings that override the shared ones
   * @return settings for {@link BootstrapAdapter}
   */
  public static Config config(Config additions) {
    Config own = additions.withFallback(resource(RESOURCE));
    return MemberContext.current().isEmbedded() ? resource(EMBEDDED).withFallback(own) : own;
  }

  private static Config resource(String name) {
    return ConfigFactory.parseResources(ControlPlane.class.getClassLoader(), name);
  }

  /**
   * Returns the Akka configuration of the membership's actor system.
   *
   * @param control the address that the other processes use for this one
   * @param listenOn the address of Akka remoting, to which the control port relays connections
   */
  static Config membership(
      Endpoint control, InetSocketAddress listenOn, boolean usesTls, MemberAttributes self) {
    Map<String, Object> own = new TreeMap<>();
    own.put("akka.remote.artery.transport", usesTls ? "tls-tcp" : "tcp");
    own.put("akka.remote.artery.canonical.hostname", control.host());
    own.put("akka.remote.artery.canonical.port", control.port());
    own.put("akka.remote.artery.bind.hostname", listenOn.getHostString());
    own.put("akka.remote.artery.bind.port", listenOn.getPort());
    own.put("akka.cluster.roles", self.toClusterRoles());
    own.put("akka.cluster.app-version", Release.VERSION);
    return config(ConfigFactory.parseMap(own).withFallback(resource(MEMBERSHIP)));
  }

  /** The address of the actor system at a control address, as Akka writes it. */
  public static String systemAddress(String controlAddress) {
    return "akka://" + SYSTEM_NAME + "@" + controlAddress;
  }
}
