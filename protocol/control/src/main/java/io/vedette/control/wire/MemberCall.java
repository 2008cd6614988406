package io.vedette.control.wire;

import io.vedette.control.message.WireReader;
import io.vedette.protocol.topology.Endpoint;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.EOFException;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.security.GeneralSecurityException;
import java.util.Optional;

/** A blocking, short-lived connection to another process's control port, for one request. */
final class MemberCall implements AutoCloseable {
  /** The other end has refused the greeting, and says why, or not. */
  static final class RefusedException extends IOException {
    private static final long serialVersionUID = 1;

    RefusedException(String reason) {
      super(reason);
    }
  }

  private final Socket socket;
  private final DataInputStream in;
  private final DataOutputStream out;
  private Optional<EncryptedSession> session = Optional.empty();

  private MemberCall(Socket socket) throws IOException {
    this.socket = socket;
    this.in = new DataInputStream(socket.getInputStream());
    this.out = new DataOutputStream(socket.getOutputStream());
  }

  /**
   * Connects, and greets.
   *
   * @param self the control address that the caller has, or will have
   * @param timeoutMs for each of its steps
   * @throws RefusedException if the other process is none of the same database
   */
  static MemberCall open(
      InetSocketAddress to, Endpoint self, PeerAuthentication peerAuth, int timeoutMs)
      throws IOException, GeneralSecurityException {
    Socket socket = new Socket();
    try {
      socket.connect(to, timeoutMs);
      socket.setSoTimeout(timeoutMs);
      MemberCall call = new MemberCall(socket);
      call.greet(peerAuth.visit(new ProcessIdentity(self, 0)), peerAuth);
      return call;
    } catch (IOException | GeneralSecurityException | RuntimeException e) {
      socket.close();
      throw e;
    }
  }

  private void greet(PeerAuthentication.Offer offer, PeerAuthentication peerAuth)
      throws IOException, GeneralSecurityException {
    out.write(ControlFrames.PREFACE);
    write(offer.greeting());
    byte[] answer;
    try {
      answer = read();
    } catch (EOFException _) {
      throw new RefusedException(
          "the peer has a different secret (control-secret-file) or belongs to another database");
    }
    WireReader told = new WireReader(answer);
    if (told.readByte() == ControlFrames.REFUSED) {
      throw new RefusedException(told.readString());
    }
    Optional<EncryptedSession> proven = PeerAuthentication.session(offer, answer);
    if (proven.isEmpty() && !peerAuth.isEnough(ControlFrames.Greeting.of(answer))) {
      throw new RefusedException(
          "the peer did not prove that it has this process's secret (check control-secret-file)");
    }
    session = proven;
    if (proven.isPresent()) {
      write(ControlFrames.proof());
      read();
    }
  }

  /** Whether nobody else can read what is said. */
  boolean isEncrypted() {
    return session.isPresent();
  }

  void write(byte[] frame) throws IOException {
    byte[] encrypted = session.isPresent() ? session.get().encrypt(frame) : frame;
    out.writeInt(encrypted.length);
    out.write(encrypted);
    out.flush();
  }

  byte[] read() throws IOException, GeneralSecurityException {
    byte[] frame = new byte[Math.min(in.readInt(), ControlFrames.MAX_BYTES)];
    in.readFully(frame);
    return session.isPresent() ? session.get().decrypt(frame) : frame;
  }

  /** Returns when the other end has closed the connection. */
  void awaitClose() throws IOException {
    socket.getInputStream().readAllBytes();
  }

  @Override
  public void close() throws IOException {
    socket.close();
  }
}
