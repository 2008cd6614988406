package io.vedette.transport;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.runtime.config.ConfigException;
import java.io.IOException;
import java.net.BindException;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class BindAddressTest {
  @Test
  void parsesTheRedisBindSyntax() {
    assertThat(Stream.of("*", "-::*", "::1", "-10.0.0.1").map(BindAddress::parse))
        .containsExactly(
            new BindAddress("0.0.0.0", false),
            new BindAddress("::", true),
            new BindAddress("::1", false),
            new BindAddress("10.0.0.1", true));
  }

  @Test
  void listensOnAllOfIpv6BeforeAllOfIpv4() {
    List<BindAddress> words =
        Stream.of("127.0.0.1", "*", "-::*", "*").map(BindAddress::parse).toList();
    assertThat(BindAddress.inOrder(words).stream().map(BindAddress::host))
        .containsExactly("::", "127.0.0.1", "0.0.0.0");
  }

  @Test
  void bindsAvailableAddresses() throws Exception {
    List<String> opened = new ArrayList<>();
    BindAddress.Opener machine =
        host -> {
          if (host.startsWith("10.")) {
            throw new IOException("no such address");
          }
          opened.add(host);
        };
    BindAddress.openAll(BindAddress.parse(List.of("*", "-10.0.0.1", "-::*")), machine);
    assertThat(opened).containsExactly("::");
    assertThatThrownBy(() -> BindAddress.openAll(BindAddress.parse(List.of("10.0.0.1")), machine))
        .hasMessage("no such address");
    assertThatThrownBy(() -> BindAddress.openAll(BindAddress.parse(List.of("-10.0.0.1")), machine))
        .hasMessageContaining("none of the addresses");
  }

  @Test
  void aPortInUseFailsAnOptionalAddressInEveryLocale() {
    BindAddress.Opener taken =
        _ -> {
          throw new BindException("Die Adresse wird bereits verwendet");
        };
    List<BindAddress> addresses = BindAddress.parse(List.of("-192.0.2.1", "-127.0.0.1"));
    assertThatThrownBy(() -> BindAddress.openAll(addresses, taken)).hasMessageContaining("Adresse");
  }

  @Test
  void announcesAReachableAddress() throws ConfigException {
    assertThat(BindAddress.reachable(List.of("-10.0.0.1", "*"), "", "announce-host"))
        .isEqualTo("10.0.0.1");
    assertThat(BindAddress.reachable(List.of("*"), "db1", "announce-host")).isEqualTo("db1");
    assertThatThrownBy(() -> BindAddress.reachable(List.of("*"), "", "announce-host"))
        .hasMessageContaining("announce-host");
  }
}
