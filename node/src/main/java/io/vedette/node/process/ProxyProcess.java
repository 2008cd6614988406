package io.vedette.node.process;

import io.vedette.node.copy.DatabaseSettings;
import io.vedette.node.proxy.ProxyGuardian;
import java.util.List;
import java.util.Optional;

/** Runs a proxy that is not part of a node. */
public final class ProxyProcess {
  private ProxyProcess() {}

  /**
   * Starts with {@code --config FILE [--directive value]...}.
   *
   * @throws Exception if the configuration or a port is refused; the message is for the operator
   */
  public static StartedProcess start(List<String> arguments) throws Exception {
    ProxyGuardian.Started proxy = ProxyGuardian.start(arguments, DatabaseSettings::nameOf);
    return new StartedProcess(
        Optional.empty(), Optional.of(proxy.port()), Optional.of(proxy.membership()));
  }
}
