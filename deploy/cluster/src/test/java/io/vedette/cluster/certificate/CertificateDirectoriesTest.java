package io.vedette.cluster.certificate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.cluster.certificate.AuthorityFiles.RotationStep;
import java.io.ByteArrayInputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CertificateDirectoriesTest {
  @TempDir private Path directory;

  private X509Certificate certificate(String file) throws Exception {
    return (X509Certificate)
        CertificateFactory.getInstance("X.509")
            .generateCertificate(
                new ByteArrayInputStream(Files.readAllBytes(directory.resolve(file))));
  }

  private void make(int days, String... hosts) throws Exception {
    new CertificateDirectories(directory, Path.of("/etc/vedette"), Duration.ofDays(days))
        .make(List.of(hosts));
  }

  @Test
  void theAuthoritySignsEveryHost() throws Exception {
    make(30, "db1,10.0.0.1", "db2");
    X509Certificate authority = certificate("ca.crt");
    authority.verify(authority.getPublicKey());
    assertThat(authority.getBasicConstraints()).isNotNegative();
    X509Certificate host = certificate("db1/host.crt");
    host.verify(authority.getPublicKey());
    host.checkValidity();
    assertThat(host.getBasicConstraints()).isNegative();
    assertThat(host.getIssuerX500Principal()).isEqualTo(authority.getSubjectX500Principal());
    assertThat(host.getSubjectAlternativeNames())
        .containsExactly(List.of(2, "db1"), List.of(7, "10.0.0.1"));
    assertThat(host.getExtendedKeyUsage()).hasSize(2);
  }

  @Test
  void aHostAddedLaterSharesTheCaAndTheControlSecret() throws Exception {
    make(30, "db1");
    byte[] authority = Files.readAllBytes(directory.resolve("ca.crt"));
    make(2_000, "db2");
    assertThat(directory.resolve("ca.crt")).hasBinaryContent(authority);
    certificate("db2/host.crt").verify(certificate("ca.crt").getPublicKey());
    assertThat(directory.resolve("db2/control.secret"))
        .hasSameTextualContentAs(directory.resolve("db1/control.secret"));
  }

  @Test
  void aClientDoesNotGetTheClusterSecret() throws Exception {
    make(30, "db1", "app");
    Path client =
        new CertificateDirectories(directory, Path.of("/etc/vedette"), Duration.ofDays(30))
            .makeClient("app");
    assertThat(client.toFile().list()).containsExactlyInAnyOrder("ca.crt", "host.crt", "host.key");
    certificate("app/host.crt").verify(certificate("ca.crt").getPublicKey());
  }

  @Test
  void secretsAreReadableOnlyByTheirOwner() throws Exception {
    make(30, "db1");
    for (String secret :
        List.of("ca.key", "control.secret", "db1/host.key", "db1/control.secret")) {
      assertThat(Files.getPosixFilePermissions(directory.resolve(secret)))
          .as(secret)
          .isEqualTo(PosixFilePermissions.fromString("rw-------"));
    }
  }

  private CertificateDirectories directories() {
    return new CertificateDirectories(directory, Optional.empty(), Duration.ofDays(30), _ -> {});
  }

  @Test
  void aRenewalExtendsAnAuthorityThatWouldExpireFirst() throws Exception {
    make(30, "db1");
    X509Certificate oldAuthority = certificate("ca.crt");
    make(20_000, "db1");
    assertThat(certificate("db1/ca.crt").getNotAfter())
        .isAfter(certificate("db1/host.crt").getNotAfter());
    assertThat(certificate("ca.crt").getSubjectX500Principal())
        .isEqualTo(oldAuthority.getSubjectX500Principal());
    certificate("db1/host.crt").verify(oldAuthority.getPublicKey());
  }

  @Test
  void aRenewalKeepsTheNamesAndOmitsTheSecret() throws Exception {
    new CertificateDirectories(directory, Path.of("/opt/db"), Duration.ofDays(1))
        .make(List.of("db1,10.0.0.1"));
    new CertificateDirectories(directory, directory.resolve("here"), Duration.ofDays(1))
        .make(List.of("here"));
    directories().makeClient("app");
    X509Certificate before = certificate("db1/host.crt");
    directories().renewAll();
    assertThat(certificate("db1/host.crt").getNotAfter()).isAfter(before.getNotAfter());
    assertThat(certificate("db1/host.crt").getSubjectAlternativeNames())
        .containsExactlyElementsOf(before.getSubjectAlternativeNames());
    assertThat(directory.resolve("db1/closed.conf")).content().contains("/opt/db/host.crt");
    assertThat(directory.resolve("db1/control.secret")).doesNotExist();
    assertThat(directory.resolve("app/control.secret")).doesNotExist();
    assertThat(directory.resolve("here/control.secret")).as("in use where it is").exists();
  }

  @Test
  void rotationStepsCanBeRepeatedButNotSkipped() throws Exception {
    make(30, "db1");
    X509Certificate old = certificate("ca.crt");
    assertThatThrownBy(() -> directories().rotateAuthority(RotationStep.SWITCH))
        .hasMessageContaining("--rotate-ca start");
    for (RotationStep step : RotationStep.values()) {
      directories().rotateAuthority(step);
      String trusted = Files.readString(directory.resolve("ca.crt"));
      directories().rotateAuthority(step);
      directories().renewAll();
      assertThat(directory.resolve("db1/ca.crt")).hasContent(trusted);
      assertThat(trusted.split("BEGIN")).hasSize(step == RotationStep.FINISH ? 2 : 3);
      assertThat(
              certificate("db1/host.crt")
                  .getIssuerX500Principal()
                  .equals(old.getSubjectX500Principal()))
          .isEqualTo(step == RotationStep.START);
      if (step == RotationStep.START) {
        assertThatThrownBy(() -> directories().rotateAuthority(RotationStep.FINISH))
            .hasMessageContaining("--rotate-ca switch");
      }
    }
    certificate("db1/host.crt").verify(certificate("ca.crt").getPublicKey());
  }

  @Test
  void aMissingKeyDoesNotReplaceTheAuthority() throws Exception {
    make(30, "db1");
    Files.delete(directory.resolve("ca.key"));
    assertThatThrownBy(() -> make(30, "db2")).hasMessageContaining("ca.key is missing");
  }

  @Test
  void theHostPlaceholderInTheInstallPathIsExpanded() throws Exception {
    new CertificateDirectories(directory, Path.of("/srv/{host}"), Duration.ofDays(1))
        .make(List.of("db1,10.0.0.1"));
    assertThat(directory.resolve("db1/closed.conf")).content().contains("/srv/db1/host.key");
  }

  @Test
  void aHostWithoutCertifiedNamesIsRenewedForItsDirectoryName(@TempDir Path output)
      throws Exception {
    CertificateDirectories certificates =
        new CertificateDirectories(output, Path.of("/etc"), Duration.ofDays(1));
    certificates.make(List.of("db"));
    Files.delete(output.resolve("db/host.crt"));

    certificates.renewHosts();

    assertThat(CertificateDirectories.names(output.resolve("db"))).contains("db");
  }
}
