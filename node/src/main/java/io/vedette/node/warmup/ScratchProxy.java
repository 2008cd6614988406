package io.vedette.node.warmup;

import io.vedette.node.copy.DatabaseSettings;
import io.vedette.node.proxy.ProxyGuardian;
import io.vedette.node.proxy.config.ProxyConfig;
import io.vedette.node.proxy.config.ProxyDirectives;
import io.vedette.node.proxy.socket.ProxyPort;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.process.WarmUpThreads;
import java.io.IOException;
import java.util.List;
import java.util.Map;

/** A proxy with default settings and its own event loop, in front of a {@link StubMaster}. */
final class ScratchProxy implements ScratchTarget {
  private StubMaster master;
  private ProxyPort proxy;

  @Override
  public int start(String password) throws IOException, ConfigException {
    ConfigSet values =
        ProxyDirectives.parse(
            List.of(
                "--name " + WarmUpThreads.NAME,
                "--bind " + HOST,
                "--port 0",
                "--maxclients " + MAX_CLIENTS,
                "--control-port " + ScratchTopology.CONTROL.port(),
                "--sentinels " + ScratchTopology.CONTROL,
                "--requirepass " + password,
                "--masterauth " + password));
    ProxyConfig config =
        ProxyDirectives.config(
            values, ProxyDirectives.peerAuthentication(values), DatabaseSettings::nameOf);
    master = new StubMaster(password);
    proxy = ProxyGuardian.open(config, Map.of());
    proxy.onTopology(ScratchTopology.of(List.of(master.port()), ScratchTopology.EPOCH));
    return proxy.port();
  }

  @Override
  public void stop() throws IOException {
    if (proxy != null) {
      proxy.close();
    }
    if (master != null) {
      master.close();
    }
  }
}
