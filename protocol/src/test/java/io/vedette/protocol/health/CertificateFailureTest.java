package io.vedette.protocol.health;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateException;
import java.security.cert.CertificateNotYetValidException;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;

class CertificateFailureTest {
  private static String explain(Throwable cause) {
    return CertificateFailure.explain(new SSLException("failed", cause), "peer", "--ca").orElse("");
  }

  @Test
  void eachReasonHasItsOwnAdvice() {
    assertThat(explain(new CertPathValidatorException("", new CertificateNotYetValidException())))
        .startsWith("the peer's certificate is not valid yet");
    assertThat(explain(new CertPathValidatorException("signature check failed")))
        .endsWith("not signed by a trusted CA (check --ca)");
    assertThat(explain(new CertificateException("No name matching db1 found")))
        .contains("host name");
    assertThat(explain(new SSLException("SSLV3_ALERT_CERTIFICATE_EXPIRED")))
        .startsWith("this side's certificate has expired");
    assertThat(explain(new SSLException("protocol_version"))).isEmpty();
  }
}
