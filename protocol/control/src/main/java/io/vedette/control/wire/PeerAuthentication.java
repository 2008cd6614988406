package io.vedette.control.wire;

import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.ControlFrames.Greeting;
import io.vedette.control.wire.MemberSecrets.Secret;
import io.vedette.runtime.config.ConfigException;
import io.vedette.transport.BindAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Authenticates peers on the control plane. Processes that share a secret prove it to each other in
 * the handshake, and peers that cannot are rejected.
 *
 * <p>With {@code control-open yes}, or without a secret, every peer is admitted. A warning is
 * logged if there is no secret, other machines can reach the port, and {@code control-open yes} is
 * not set.
 */
public final class PeerAuthentication {
  private static final Logger LOG = LoggerFactory.getLogger("Control");

  private static final String HOW_TO_CLOSE =
      "Create a secret with (umask 077; openssl rand -hex 32 > FILE) and set"
          + " 'control-secret-file' to a copy of that file in every process of the database";

  /** Everybody who reaches the port. */
  static final PeerAuthentication ALL = new PeerAuthentication(Optional.empty(), true);

  private final SecureRandom random = new SecureRandom();
  private final Optional<SecretFile> file;
  private final Optional<MemberTls> tls;
  private final boolean isOpen;

  private PeerAuthentication(Optional<SecretFile> file, boolean isOpen) {
    this.file = file;
    this.tls = isOpen ? Optional.empty() : file.map(MemberTls::new);
    this.isOpen = isOpen;
  }

  /**
   * What the directives say.
   *
   * @param secretFile value of {@link ControlDirectives#SECRET_FILE}
   * @param openness value of {@link ControlDirectives#OPEN}
   * @param bind local addresses, on the first of which the control port listens
   * @throws ConfigException if the file cannot be used, or is missing and must not
   */
  public static PeerAuthentication of(
      String secretFile, Openness openness, String database, List<String> bind)
      throws ConfigException {
    if (!secretFile.isEmpty()) {
      try {
        SecretFile file = new SecretFile(Path.of(secretFile), database);
        return new PeerAuthentication(Optional.of(file), openness == Openness.YES);
      } catch (IOException e) {
        throw new ConfigException(
            "cannot use control-secret-file " + secretFile + ": " + e.getMessage());
      }
    }
    if (openness == Openness.NO) {
      throw new ConfigException("'control-open no' requires a secret. " + HOW_TO_CLOSE);
    }
    if (openness != Openness.YES && !isLoopback(bind)) {
      LOG.warn(
          "The control port on {} is reachable from other machines without"
              + " authentication, so anyone who can connect to it can change the topology. {}."
              + " If only the cluster's machines can reach that address, set 'control-open yes'"
              + " instead",
          bind.getFirst(),
          HOW_TO_CLOSE);
    }
    return ALL;
  }

  private static boolean isLoopback(List<String> bind) {
    try {
      return InetAddress.getByName(BindAddress.parse(bind.getFirst()).host()).isLoopbackAddress();
    } catch (IOException e) {
      return false; // The port cannot be opened there either, which says more.
    }
  }

  /** Whether processes that prove nothing, earlier releases among them, may take part. */
  boolean isOpen() {
    return isOpen || file.isEmpty();
  }

  /**
   * How members speak what is not the wire's own; empty where everybody may take part, who speaks
   * it plainly.
   */
  Optional<MemberTls> tls() {
    return tls;
  }

  /**
   * The password by which this process logs in to a copy of the cluster: its own, which no change
   * of users touches, once all members share a secret.
   *
   * @param configured the one to use before that
   */
  public String loginPassword(String configured) {
    return isOpen || file.isEmpty() ? configured : file.get().secrets().first().password();
  }

  /** Whether a password is that of another process of the cluster. */
  public boolean isMember(byte[] password) {
    boolean found = false;
    if (file.isPresent()) {
      for (Secret secret : file.get().secrets().all()) {
        found |= MessageDigest.isEqual(MemberSecrets.utf8(secret.password()), password);
      }
    }
    return found;
  }

  /**
   * A greeting to begin with.
   *
   * @param secret that the caller is about to prove; null: none
   */
  record Offer(byte[] greeting, Secret secret) {}

  Offer offer(ProcessIdentity self) {
    if (file.isEmpty()) {
      return new Offer(ControlFrames.greeting(self.control(), self.incarnation()), null);
    }
    Secret secret = file.get().secrets().first();
    return new Offer(greeting(self, secret), secret);
  }

  /** Like {@link #offer}, but asks the peer for the reason if it rejects the connection. */
  Offer visit(ProcessIdentity self) {
    Offer offer = offer(self);
    return offer.secret() == null
        ? offer
        : new Offer(
            ControlFrames.visitorsGreeting(offer.greeting(), offer.secret().lineId()),
            offer.secret());
  }

  /** Why a greeting is refused; empty if the caller does not ask for it. */
  Optional<String> refusal(byte[] callersGreeting) {
    return ControlFrames.Greeting.visitorsLine(callersGreeting)
        .map(
            line ->
                file.isPresent()
                        && file.get().secrets().all().stream().anyMatch(one -> one.lineId() == line)
                    ? "the peer has the same secret but belongs to another database"
                    : "the peer has a different secret (check control-secret-file)");
  }

  /**
   * How a greeting is taken.
   *
   * @param greeting the answer to it
   * @param session that the rest of the connection is in; null: none
   */
  record Answer(byte[] greeting, EncryptedSession session) {}

  /** What a caller is answered; empty if it is refused. */
  Optional<Answer> answer(byte[] callersGreeting, ProcessIdentity self) {
    Greeting caller = Greeting.of(callersGreeting);
    Optional<Secret> shared =
        caller.isProving()
            ? file.flatMap(f -> f.secrets().find(caller.secretId()))
            : Optional.empty();
    if (shared.isPresent()) {
      byte[] greeting = greeting(self, shared.get());
      return Optional.of(
          new Answer(greeting, EncryptedSession.ofCalled(shared.get(), callersGreeting, greeting)));
    }
    return isOpen()
        ? Optional.of(new Answer(ControlFrames.greeting(self.control(), self.incarnation()), null))
        : Optional.empty();
  }

  /** Whether a caller may go on after that answer without a {@link #session}. */
  boolean isEnough(Greeting answer) {
    return isOpen() && !answer.isProving();
  }

  /** Returns the caller's session if the peer's answer claims to know the offered secret. */
  static Optional<EncryptedSession> session(Offer offer, byte[] answer) {
    return offer.secret() != null && Greeting.of(answer).secretId() == offer.secret().id()
        ? Optional.of(EncryptedSession.ofCaller(offer.secret(), offer.greeting(), answer))
        : Optional.empty();
  }

  private byte[] greeting(ProcessIdentity self, Secret secret) {
    byte[] nonce = new byte[Greeting.NONCE_BYTES];
    random.nextBytes(nonce);
    return ControlFrames.greeting(self.control(), self.incarnation(), secret.id(), nonce);
  }
}
