package io.vedette.store.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.command.CommandTable;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;

class ProxySocketTest {
  private final ProxySocket proxy = new ProxySocket("proxy-1");

  private static CommandSpec spec(String name) {
    byte[] bytes = name.getBytes(StandardCharsets.US_ASCII);
    return CommandTable.standard().find(bytes, 0, bytes.length);
  }

  private static CommandSpec handshake() {
    byte[] proxy = "proxy".getBytes(StandardCharsets.US_ASCII);
    return spec("vedette").subcommand(proxy, 0, proxy.length);
  }

  @Test
  void aReappointedMasterRequiresANewHandshake() {
    assertThat(proxy.needsHandshake(spec("get"))).isFalse();
    proxy.onReappointed();
    assertThat(proxy.needsHandshake(spec("get"))).isTrue();
    assertThat(proxy.needsHandshake(handshake())).isFalse();
    assertThat(proxy.wasDemoted()).isFalse();
  }

  @Test
  void aDemotedMasterRequiresANewHandshake() {
    proxy.onDemoted();
    assertThat(proxy.needsHandshake(spec("get"))).isTrue();
    assertThat(proxy.wasDemoted()).isTrue();
  }
}
