package io.vedette.control.wire;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.netty.handler.ssl.ReferenceCountedOpenSslEngine;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.security.cert.X509Certificate;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLEngineResult;
import javax.net.ssl.SSLEngineResult.HandshakeStatus;
import javax.net.ssl.SSLException;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;

class MemberTlsTest {
  private static final String SECRET = "0123456789abcdef0123456789abcdef";
  private static final String OTHER_SECRET = "fedcba9876543210fedcba9876543210";
  private static final int MAX_TURNS = 100;

  @TempDir private Path directory;
  private int writes;

  private Path file(String... secrets) throws IOException {
    return write(Files.createTempFile(directory, "secret", ""), secrets);
  }

  private Path write(Path file, String... secrets) throws IOException {
    Files.write(file, List.of(secrets));
    Files.setLastModifiedTime(file, FileTime.fromMillis(++writes * 10_000L));
    return file;
  }

  private static MemberTls tls(Path file) throws IOException {
    return new MemberTls(new SecretFile(file, "db"));
  }

  @Test
  void trustsAPeerWithTheSecret() throws Exception {
    meet(tls(file(SECRET)), tls(file(SECRET)));
  }

  @Test
  @EnabledOnOs(OS.LINUX)
  void usesBoringSsl() throws Exception {
    assertThat(tls(file(SECRET)).engine(true)).isInstanceOf(ReferenceCountedOpenSslEngine.class);
  }

  @Test
  void rejectsAPeerWithoutTheSecret() throws Exception {
    MemberTls member = tls(file(SECRET));
    MemberTls stranger = tls(file(OTHER_SECRET));
    assertThatThrownBy(() -> meet(stranger, member)).isInstanceOf(SSLException.class);
    assertThatThrownBy(() -> meet(member, stranger)).isInstanceOf(SSLException.class);
    MemberTls elsewhere = new MemberTls(new SecretFile(file(SECRET), "other"));
    assertThatThrownBy(() -> meet(elsewhere, member)).isInstanceOf(SSLException.class);
  }

  @Test
  void aCallerWithoutACertificateIsRefused() throws Exception {
    SSLContext anybody = SSLContext.getInstance("TLS");
    anybody.init(null, new TrustManager[] {new TrustAllManager()}, null);
    SSLEngine caller = anybody.createSSLEngine();
    caller.setUseClientMode(true);
    assertThatThrownBy(() -> meet(caller, tls(file(SECRET)).engine(false)))
        .isInstanceOf(SSLException.class);
  }

  @Test
  void theSecretCanBeRotatedWithoutARestart() throws Exception {
    Path here = file(SECRET);
    Path there = file(SECRET);
    MemberTls one = tls(here);
    MemberTls other = tls(there);
    meet(one, other);
    write(here, SECRET, OTHER_SECRET);
    write(there, OTHER_SECRET, SECRET);
    meet(one, other);
    meet(other, one);
    write(there, OTHER_SECRET);
    assertThatThrownBy(() -> meet(one, other)).isInstanceOf(SSLException.class);
    write(here, OTHER_SECRET);
    meet(one, other);
  }

  @Test
  void theFirstTlsRecordDistinguishesMembersFromOtherPeers() throws Exception {
    MemberTls member = tls(file(SECRET));
    assertThat(member.isRemoting(firstRecord(tls(file(SECRET))))).isTrue();
    assertThat(member.isRemoting(firstRecord(tls(file(OTHER_SECRET))))).isFalse();
  }

  private static String firstRecord(MemberTls caller) throws Exception {
    SSLEngine engine = caller.engine(true);
    ByteBuffer record = ByteBuffer.allocate(engine.getSession().getPacketBufferSize());
    engine.wrap(ByteBuffer.allocate(0), record);
    byte[] bytes = new byte[record.flip().remaining()];
    record.get(bytes);
    assertThat(MemberTls.isRecord(bytes)).isTrue();
    assertThat(bytes.length).isLessThan(MemberTls.MAX_RECORD_BYTES);
    return new String(bytes, StandardCharsets.ISO_8859_1);
  }

  private static void meet(MemberTls caller, MemberTls called) throws Exception {
    meet(caller.engine(true), called.engine(false));
  }

  /** Runs the TLS handshake between two engines, and throws the first failure. */
  private static void meet(SSLEngine caller, SSLEngine called) throws SSLException {
    int size = caller.getSession().getPacketBufferSize();
    ByteBuffer toCalled = ByteBuffer.allocate(4 * size);
    ByteBuffer toCaller = ByteBuffer.allocate(4 * size);
    for (int i = 0; i < MAX_TURNS; i++) {
      boolean isCallerDone = turn(caller, toCaller, toCalled);
      boolean isCalledDone = turn(called, toCalled, toCaller);
      if (isCallerDone && isCalledDone) {
        return;
      }
    }
    throw new SSLException("no end");
  }

  private static boolean turn(SSLEngine engine, ByteBuffer in, ByteBuffer out) throws SSLException {
    ByteBuffer nothing = ByteBuffer.allocate(0);
    ByteBuffer heard = ByteBuffer.allocate(engine.getSession().getApplicationBufferSize());
    engine.wrap(nothing, out);
    in.flip();
    SSLEngineResult result;
    do {
      result = engine.unwrap(in, heard);
      for (Runnable task = engine.getDelegatedTask();
          task != null;
          task = engine.getDelegatedTask()) {
        task.run();
      }
    } while (result.bytesConsumed() > 0 && in.hasRemaining());
    in.compact();
    while (engine.getHandshakeStatus() == HandshakeStatus.NEED_WRAP) {
      engine.wrap(nothing, out);
    }
    return engine.getHandshakeStatus() == HandshakeStatus.NOT_HANDSHAKING;
  }

  /** Trusts every certificate. */
  private static final class TrustAllManager implements X509TrustManager {
    @Override
    public void checkClientTrusted(X509Certificate[] chain, String type) {}

    @Override
    public void checkServerTrusted(X509Certificate[] chain, String type) {}

    @Override
    public X509Certificate[] getAcceptedIssuers() {
      return new X509Certificate[0];
    }
  }
}
