package io.vedette.control;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.runtime.config.InvalidValueException;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ExternalDirectivesTest {
  @ParameterizedTest
  @ValueSource(strings = {"db1", "10.0.0.1", "::1", "fd00::1"})
  void acceptsAHost(String host) throws InvalidValueException {
    assertThat(parse(host)).isEqualTo(host);
  }

  @ParameterizedTest
  @ValueSource(strings = {"db1:6379", "10.0.0.1:6379", "[::1]:6379"})
  void refusesAHostWithAPort(String host) {
    assertThatThrownBy(() -> parse(host)).hasMessageContaining("use announce-port");
  }

  private static String parse(String host) throws InvalidValueException {
    return ExternalDirectives.PROXY.host().parse(List.of(host), "");
  }
}
