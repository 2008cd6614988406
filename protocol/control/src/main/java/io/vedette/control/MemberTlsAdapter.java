package io.vedette.control;

import akka.remote.artery.tcp.SSLEngineProvider;
import io.vedette.control.wire.MemberTls;
import java.security.GeneralSecurityException;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLSession;
import scala.Option;

/**
 * Plugs {@link io.vedette.control.wire.MemberTls} into Akka remoting, so that only cluster members
 * can connect.
 */
final class MemberTlsAdapter implements SSLEngineProvider {
  private final MemberTls tls;

  MemberTlsAdapter(MemberTls tls) {
    this.tls = tls;
  }

  private SSLEngine engine(boolean isCaller) {
    try {
      return tls.engine(isCaller);
    } catch (GeneralSecurityException e) {
      throw new IllegalStateException("this Java runtime does not support TLS 1.3 with P-256", e);
    }
  }

  @Override
  public SSLEngine createServerSSLEngine(String host, int port) {
    return engine(false);
  }

  @Override
  public SSLEngine createClientSSLEngine(String host, int port) {
    return engine(true);
  }

  /** The handshake has already verified the peer. */
  @Override
  public Option<Throwable> verifyClientSession(String host, SSLSession session) {
    return Option.empty();
  }

  @Override
  public Option<Throwable> verifyServerSession(String host, SSLSession session) {
    return Option.empty();
  }
}
