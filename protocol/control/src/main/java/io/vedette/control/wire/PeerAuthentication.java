package io.vedette.control.wire;

import io.vedette.control.wire.ControlDirectives.Openness;
import io.vedette.control.wire.MemberSecrets.Secret;
import io.vedette.runtime.config.ConfigException;
import io.vedette.runtime.file.FileErrors;
import io.vedette.transport.BindAddress;
import java.io.IOException;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.List;
import java.util.Optional;

/**
 * Authenticates peers on the control plane. Processes that share a secret prove it to each other
 * with {@link MemberTls}, and peers that cannot are rejected.
 *
 * <p>With {@code control-open yes}, or without a secret, every peer is admitted. A port that other
 * machines can reach needs a secret or {@code control-open yes}.
 */
public final class PeerAuthentication {
  private static final String HOW_TO_CLOSE =
      "Create a secret with (umask 077; openssl rand -hex 32 > FILE) and set"
          + " 'control-secret-file' to a copy of that file in every process of the database";

  /** Admits every peer that can reach the port. */
  static final PeerAuthentication ALL = new PeerAuthentication(Optional.empty(), true);

  private final Optional<SecretFile> file;
  private final Optional<MemberTls> tls;
  private final boolean isOpen;

  private PeerAuthentication(Optional<SecretFile> file, boolean isOpen) {
    this.file = file;
    this.tls = file.map(MemberTls::new);
    this.isOpen = isOpen;
  }

  /**
   * Applies the directives.
   *
   * @param secretFile value of {@link ControlDirectives#SECRET_FILE}
   * @param openness value of {@link ControlDirectives#OPEN}
   * @param bind local addresses, on the first of which the control port listens
   * @throws ConfigException if the file cannot be used, or is required but not set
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
            "cannot use control-secret-file " + secretFile + ": " + FileErrors.reason(e));
      }
    }
    if (openness == Openness.NO) {
      throw new ConfigException("'control-open no' requires a secret. " + HOW_TO_CLOSE);
    }
    if (openness != Openness.YES && !BindAddress.areLoopback(bind.subList(0, 1))) {
      throw new ConfigException(
          "the control port on "
              + bind.getFirst()
              + " needs a secret, because any process that connects to it could read the passwords"
              + " and change the topology. "
              + HOW_TO_CLOSE
              + ". If only the cluster's machines can reach that address, or to add a secret to a"
              + " running cluster, set 'control-open yes'");
    }
    return ALL;
  }

  /** Creates the TLS certificate in the background, so that it overlaps with the startup. */
  public PeerAuthentication prepareTls() {
    tls.ifPresent(each -> Thread.ofPlatform().name("control-tls").daemon().start(each::prepare));
    return this;
  }

  /** Returns whether peers without the secret are admitted. */
  boolean isOpen() {
    return isOpen;
  }

  /** Returns the TLS of control connections; empty if this process has no secret. */
  Optional<MemberTls> controlTls() {
    return tls;
  }

  /**
   * Returns the TLS of Akka remoting, which cannot mix encrypted and unencrypted peers; empty if
   * peers without the secret are admitted.
   */
  Optional<MemberTls> tls() {
    return isOpen ? Optional.empty() : tls;
  }

  /**
   * Returns the password with which this process logs in to a shard copy. Once all members share a
   * secret, the password is derived from it, so changes to users do not affect it.
   *
   * @param configured the password to use until then
   */
  public String loginPassword(String configured) {
    return isOpen ? configured : file.get().secrets().first().password();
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
}
