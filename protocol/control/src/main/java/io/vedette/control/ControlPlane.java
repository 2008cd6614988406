package io.vedette.control;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import io.vedette.protocol.topology.Endpoint;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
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

  /** For processes whose actors are in no hurry: timers of about the same time ring together. */
  public static final Config COARSE_TIMERS =
      ConfigFactory.parseString("akka.scheduler.tick-duration = 50ms");

  /** Begins the role that is a process's name. */
  static final String NAME_ROLE = "name:";

  private static final String RESOURCE = "vedette-control-plane.conf";
  private static final String MEMBERSHIP = "vedette-membership.conf";

  private ControlPlane() {}

  /**
   * The Akka configuration of a process's own actors, which nobody reaches from outside.
   *
   * @param additions settings of the process's own, over the shared ones
   * @return settings for {@link BootstrapAdapter}
   */
  public static Config config(Config additions) {
    return additions.withFallback(resource(RESOURCE));
  }

  private static Config resource(String name) {
    return ConfigFactory.parseResources(ControlPlane.class.getClassLoader(), name);
  }

  /**
   * The configuration of its place in the membership.
   *
   * @param control address that the other processes use for this one
   * @param listenOn where Akka's remoting listens, and the control port leads to
   * @param isClosed whether it speaks to members alone
   * @param name of the process
   * @param roles cluster roles: {@code node}, {@code proxy}, {@code sentinel}
   */
  static Config membership(
      Endpoint control,
      InetSocketAddress listenOn,
      boolean isClosed,
      String name,
      Collection<String> roles) {
    List<String> all = new ArrayList<>(roles);
    all.add(NAME_ROLE + name);
    Map<String, Object> own = new TreeMap<>();
    own.put("akka.remote.artery.transport", isClosed ? "tls-tcp" : "tcp");
    own.put("akka.remote.artery.canonical.hostname", control.host());
    own.put("akka.remote.artery.canonical.port", control.port());
    own.put("akka.remote.artery.bind.hostname", listenOn.getHostString());
    own.put("akka.remote.artery.bind.port", listenOn.getPort());
    own.put("akka.cluster.roles", all);
    own.put("akka.cluster.app-version", release());
    return config(ConfigFactory.parseMap(own).withFallback(resource(MEMBERSHIP)));
  }

  private static String release() {
    String release = ControlPlane.class.getPackage().getImplementationVersion();
    return release == null ? "development" : release;
  }

  /** The address of the actor system at a control address, as Akka writes it. */
  public static String systemAddress(String controlAddress) {
    return "akka://" + SYSTEM_NAME + "@" + controlAddress;
  }
}
