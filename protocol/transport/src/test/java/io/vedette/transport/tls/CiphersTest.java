package io.vedette.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CiphersTest {
  private static PrivateKey key(String kind) throws Exception {
    return KeyPairGenerator.getInstance(kind).generateKeyPair().getPrivate();
  }

  @ParameterizedTest
  @CsvSource(
      nullValues = "-",
      value = {
        "'','',TLS_AES_128_GCM_SHA256",
        "tlsv1.2,AES128-GCM-SHA256,TLS_RSA_WITH_AES_128_GCM_SHA256",
        "TLSv1.2,DEFAULT,TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
      })
  void offersTheConfiguredCiphers(String protocols, String ciphers, String offered)
      throws Exception {
    SslContextBuilder builder = SslContextBuilder.forClient();
    Ciphers.of(protocols, ciphers, "").offer(builder);
    assertThat(builder.build().cipherSuites()).contains(offered);
  }

  /**
   * Checks only the provider, because the enabled ciphers depend on earlier TLS use in this JVM.
   */
  @Test
  void fallsBackToTheJdkForUnsupportedCiphers() {
    Ciphers old = Ciphers.of("TLSv1.2", "AES128-SHA256", "");
    assertThat(old.older()).containsExactly("TLS_RSA_WITH_AES_128_CBC_SHA256");
    assertThat(old.provider(old.older())).isEqualTo(SslProvider.JDK);
  }

  @Test
  void tls13CipherSuitesCanBeRestricted() throws Exception {
    SslContextBuilder builder = SslContextBuilder.forClient();
    Ciphers.of("TLSv1.3", "", "TLS_CHACHA20_POLY1305_SHA256").offer(builder);
    assertThat(builder.build().cipherSuites())
        .contains("TLS_CHACHA20_POLY1305_SHA256")
        .doesNotContain("TLS_AES_128_GCM_SHA256");
  }

  @Test
  void rejectsSettingsThatAllowNoHandshake() throws Exception {
    assertThatThrownBy(() -> Ciphers.of("", "ROT13", "")).hasMessageContaining("ROT13");
    assertThatThrownBy(() -> Ciphers.of("", "", "TLS_X")).hasMessageContaining("TLS_X");
    assertThatThrownBy(() -> Ciphers.of("SSLv3", "", "")).hasMessageContaining("SSLv3");
    Ciphers ofCurves = Ciphers.of("TLSv1.2", "ECDHE-ECDSA-AES128-SHA", "");
    assertThat(ofCurves.isCompatibleWith(key("EC"))).isTrue();
    assertThat(ofCurves.isCompatibleWith(key("RSA"))).isFalse();
  }
}
