package io.vedette.node.proxy;

import io.vedette.control.message.ExternalAddress;
import io.vedette.control.wire.SentinelDirectory;
import io.vedette.node.proxy.client.AtomicCommandsMode;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.protocol.topology.CopyLocation;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.protocol.topology.Shard;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.protocol.topology.Topology;
import io.vedette.protocol.topology.TopologyVersion;
import io.vedette.transport.CpuList;
import java.io.IOException;
import java.net.BindException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/** Starts proxies on real ports in front of {@link ScriptedShard}s. */
public final class ProxyPorts {
  private static final int FIRST = 20_000;
  private static final int LAST = 30_000;

  private ProxyPorts() {}

  /**
   * Returns a free port below the ephemeral range. Otherwise a client that connects before the
   * proxy starts could get it as its local port, and the proxy could not bind it.
   */
  public static int free() throws IOException {
    for (int port = ThreadLocalRandom.current().nextInt(FIRST, LAST); ; port++) {
      try (ServerSocket free = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
        return free.getLocalPort();
      } catch (BindException e) {
        if (port == Short.MAX_VALUE) {
          throw e;
        }
      }
    }
  }

  /** A proxy that knows no topology yet. */
  public static ProxyPort open(int port, int eventLoops) throws Exception {
    return open(port, eventLoops, "");
  }

  /** Opens a proxy that requires a password. */
  public static ProxyPort open(int port, int eventLoops, String password) throws Exception {
    ProxyPort proxy = create(port, eventLoops, password);
    proxy.listen();
    return proxy;
  }

  /** Creates a proxy that does not listen yet. */
  public static ProxyPort create(int port, int eventLoops, String password) {
    return ProxyPort.create(config(port, eventLoops, password), Map.of(), "0".repeat(40), true);
  }

  /** Opens a proxy whose configuration file has these directives. */
  public static ProxyPort open(Map<String, String> settings) throws IOException {
    ProxyPort proxy = ProxyPort.create(config(0, 1, ""), settings, "0".repeat(40), true);
    proxy.listen();
    return proxy;
  }

  public static ProxyConfig config(int port, int eventLoops, String password) {
    return config(List.of("127.0.0.1"), port, eventLoops, password, false);
  }

  static ProxyConfig config(
      List<String> bind, int port, int eventLoops, String password, boolean isProtected) {
    return config(
        bind, port, eventLoops, password, isProtected, new Endpoint("127.0.0.1", 1), List.of());
  }

  static ProxyConfig config(
      List<String> bind,
      int port,
      int eventLoops,
      String password,
      boolean isProtected,
      Endpoint control,
      List<Endpoint> sentinels) {
    return config(bind, port, 0, eventLoops, password, isProtected, control, sentinels);
  }

  public static ProxyPort createWithReplicaPort(int port, int replicaPort) {
    ProxyConfig config =
        config(
            List.of("127.0.0.1"),
            port,
            replicaPort,
            1,
            "",
            false,
            new Endpoint("127.0.0.1", 1),
            List.of());
    return ProxyPort.create(config, Map.of(), "0".repeat(40), true);
  }

  private static ProxyConfig config(
      List<String> bind,
      int port,
      int replicaPort,
      int eventLoops,
      String password,
      boolean isProtected,
      Endpoint control,
      List<Endpoint> sentinels) {
    return new ProxyConfig(
        "proxy-1",
        "vedette",
        bind,
        "127.0.0.1",
        port,
        replicaPort,
        ExternalAddress.NONE,
        control,
        new SentinelDirectory(sentinels),
        password,
        isProtected,
        () -> "secret",
        _ -> false,
        16,
        1000,
        0,
        511,
        10_000,
        64 << 20,
        AtomicCommandsMode.NO,
        false,
        0,
        eventLoops,
        CpuList.ANY,
        "",
        Optional::of);
  }

  /** The slots split evenly over the shards, all mastered by one node. */
  public static Topology topology(List<ScriptedShard> shards, long epoch) {
    List<Shard> all = new ArrayList<>();
    for (int i = 0; i < shards.size(); i++) {
      Endpoint endpoint = new Endpoint("127.0.0.1", shards.get(i).port());
      CopyLocation copy = new CopyLocation("node-1", endpoint, new Endpoint("127.0.0.1", 1));
      SlotSet slots = SlotSet.even(i, shards.size());
      all.add(new Shard("shard-" + i, slots, epoch, "node-1", epoch, List.of(copy)));
    }
    return new Topology(new TopologyVersion(epoch, 1), all);
  }
}
