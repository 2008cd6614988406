package io.vedette.cluster.certificate;

import static io.vedette.cluster.ClusterException.require;

import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PrivateFile;
import io.vedette.runtime.file.DurableFile;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The files of a CA. {@code ca.crt} lists the trusted CAs, oldest first, and {@code ca.key} belongs
 * to the one that signs. Every rotation step can be repeated after an interruption.
 *
 * @param validity of the certificates that are signed now
 */
public record AuthorityFiles(Path directory, Duration validity) {
  static final String CERTIFICATES = "ca.crt";
  private static final String KEY = "ca.key";
  private static final String NEXT_KEY = "ca-next.key";

  /** The steps that replace a CA. Each must reach all hosts and clients before the next. */
  public enum RotationStep {
    /** Creates a new CA, and trusts it beside the old one. */
    START,
    /** Signs with the new CA. */
    SWITCH,
    /** Stops trusting the old CA. */
    FINISH
  }

  /**
   * Returns the CA that signs, and creates it if there is none. If it would expire before the new
   * certificates, it gets a new certificate for the same key, which verifies the old ones too.
   *
   * @param notice receives a message if the CA was extended
   */
  CertificateAuthority open(Consumer<String> notice) throws IOException, GeneralSecurityException {
    Files.createDirectories(directory);
    if (!Files.exists(directory.resolve(KEY))) {
      if (Files.exists(directory.resolve(CERTIFICATES))) {
        throw new ClusterException(
            directory.resolve(KEY)
                + " is missing, and a new CA would lock out the hosts that trust the old one; restore the file, or use an empty directory for a new cluster");
      }
      append(new ArrayList<>(), KEY);
    }
    List<String> trusted = trusted();
    int signer = signer(trusted);
    CertificateAuthority authority = authority(trusted.get(signer), KEY).orElseThrow();
    Instant expiry = CertificateAuthority.parse(trusted.get(signer)).getNotAfter().toInstant();
    if (expiry.isBefore(authority.issuedUntil())) {
      trusted.set(signer, authority.own().certificate());
      save(trusted);
      notice.accept(
          "extended the CA, because it would expire before the new certificates: give the new ca.crt to all hosts and clients before "
              + LocalDate.ofInstant(expiry, ZoneOffset.UTC));
    }
    return authority;
  }

  void rotate(RotationStep step) throws IOException, GeneralSecurityException {
    if (!Files.exists(directory.resolve(KEY))) {
      throw new ClusterException(directory + " contains no CA to rotate");
    }
    List<String> trusted = trusted();
    boolean isSwitched = signer(trusted) > 0;
    boolean isStarted =
        !isSwitched
            && Files.exists(directory.resolve(NEXT_KEY))
            && authority(trusted.getLast(), NEXT_KEY).isPresent();
    switch (step) {
      case START -> {
        require(!isSwitched, "the new CA signs already; the next step is --rotate-ca finish");
        if (!isStarted) {
          append(trusted, NEXT_KEY);
        }
      }
      case SWITCH -> {
        require(
            isStarted || isSwitched,
            "no rotation is in progress; the first step is --rotate-ca start");
        if (isStarted) {
          Files.move(
              directory.resolve(NEXT_KEY), directory.resolve(KEY), StandardCopyOption.ATOMIC_MOVE);
        }
      }
      case FINISH -> {
        require(!isStarted, "the old CA still signs; the next step is --rotate-ca switch");
        save(List.of(trusted.get(signer(trusted))));
      }
    }
  }

  private void append(List<String> trusted, String keyFile)
      throws IOException, GeneralSecurityException {
    CertificateAuthority.Signed created = CertificateAuthority.create(validity).own();
    PrivateFile.write(directory.resolve(keyFile), created.key().lines().toList());
    trusted.add(created.certificate());
    save(trusted);
  }

  private List<String> trusted() throws IOException {
    String text = Files.readString(directory.resolve(CERTIFICATES));
    return Stream.of(text.split("(?=-----BEGIN)"))
        .filter(pem -> pem.startsWith("-----BEGIN"))
        .collect(Collectors.toCollection(ArrayList::new));
  }

  private void save(List<String> trusted) throws IOException {
    Path file = directory.resolve(CERTIFICATES);
    DurableFile.replace(
        file,
        file.resolveSibling(CERTIFICATES + ".tmp"),
        StandardCharsets.US_ASCII.encode(String.join("", trusted)));
  }

  /** Returns the position of the CA that {@code ca.key} belongs to. */
  private int signer(List<String> trusted) throws IOException, GeneralSecurityException {
    for (int i = 0; i < trusted.size(); i++) {
      if (authority(trusted.get(i), KEY).isPresent()) {
        return i;
      }
    }
    throw new ClusterException(
        directory.resolve(KEY) + " matches no certificate in " + CERTIFICATES);
  }

  private Optional<CertificateAuthority> authority(String certificate, String keyFile)
      throws IOException, GeneralSecurityException {
    return CertificateAuthority.of(
        new CertificateAuthority.Signed(certificate, Files.readString(directory.resolve(keyFile))),
        validity);
  }
}
