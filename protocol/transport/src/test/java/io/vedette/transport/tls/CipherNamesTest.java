package io.vedette.transport.tls;

import static org.assertj.core.api.Assertions.assertThat;

import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Test;

class CipherNamesTest {
  @Test
  void takesOpenSslsNames() {
    assertThat(
            CipherNames.choose(
                "ECDHE-RSA-AES128-GCM-SHA256:ECDHE-ECDSA-CHACHA20-POLY1305:AES256-SHA:AES128-SHA256"))
        .containsExactly(
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_ECDHE_ECDSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_RSA_WITH_AES_256_CBC_SHA",
            "TLS_RSA_WITH_AES_128_CBC_SHA256");
  }

  @Test
  void keywordsSelectAndExcludeCiphers() {
    assertThat(CipherNames.choose("DEFAULT:!aNULL:!MD5")).hasSize(20);
    assertThat(CipherNames.choose("HIGH:!kRSA:!SHA1:!SHA256:!SHA384:!ECDSA"))
        .containsExactly(
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_ECDHE_RSA_WITH_CHACHA20_POLY1305_SHA256",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256");
    assertThat(CipherNames.choose("EECDH+AESGCM+aRSA:AES128-SHA:AES256-SHA:@STRENGTH"))
        .containsExactly(
            "TLS_ECDHE_RSA_WITH_AES_256_GCM_SHA384",
            "TLS_RSA_WITH_AES_256_CBC_SHA",
            "TLS_ECDHE_RSA_WITH_AES_128_GCM_SHA256",
            "TLS_RSA_WITH_AES_128_CBC_SHA");
    assertThat(CipherNames.choose("!AES128-SHA:AES128-SHA:ROT13")).isEmpty();
    assertThat(CipherNames.choose("AES128-SHA:AES256-SHA:+AES128-SHA:-AES256-SHA"))
        .containsExactly("TLS_RSA_WITH_AES_128_CBC_SHA");
  }

  @Test
  void theJdkSupportsAllEcdheCiphers() throws Exception {
    assertThat(SSLContext.getDefault().getSupportedSSLParameters().getCipherSuites())
        .containsAll(CipherNames.choose("ECDHE"));
  }
}
