package io.vedette.cluster.local;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.ClientAccess.Login;
import io.vedette.cluster.ClusterException;
import io.vedette.cluster.PrivateFile;
import io.vedette.cluster.certificate.CertificateDirectories;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class MemberConfigurationTest {
  @TempDir private Path directory;

  private MemberConfiguration reading(String... lines) throws IOException {
    return MemberConfiguration.read(Files.write(directory.resolve("a.conf"), List.of(lines)));
  }

  @Test
  void theControlSecretIsTriedBeforeThePassword() throws IOException {
    Path secret = directory.resolve("geheim-ä");
    PrivateFile.writeSecret(secret);
    ClientAccess access =
        reading("control-secret-file \"" + secret + "\"", "requirepass \"a b\"").access();
    assertThat(access.logins()).hasSize(2).last().isEqualTo(new Login("", "a b"));
    assertThat(access.logins().getFirst().password()).matches("[0-9a-f]{64}");
    assertThat(access.encryption()).isEmpty();
    assertThat(reading("name node-1").access("")).isEqualTo(ClientAccess.OPEN);
  }

  @Test
  void aTlsOnlyConfigurationUsesTheHostCertificate() throws Exception {
    new CertificateDirectories(directory, directory.resolve("db"), Duration.ofDays(1))
        .make(List.of("db"));
    String include = "include " + directory.resolve("db/closed.conf");
    assertThat(reading("port 0", include).access().encryption()).isPresent();
    assertThat(reading(include).access().encryption()).isEmpty();
    Files.delete(directory.resolve("db/host.key"));
    assertThatThrownBy(() -> reading("port 0", include).access())
        .isInstanceOf(ClusterException.class)
        .hasMessageContaining("host.key");
  }

  @Test
  void readsTheSentinelAddressFromItsConfiguration() throws IOException {
    assertThat(reading("quorum 2", "port 0", "tls-port 7", "bind 10.0.0.1 127.0.0.1").sentinel())
        .contains(new Address("10.0.0.1", 7));
    assertThat(reading("quorum 2", "bind * -::*").sentinel()).contains(Address.local(26379));
    assertThat(reading("port 1").sentinel()).isEmpty();
  }

  @Test
  void theLoginFollowsAReplacedDatabaseName() throws IOException {
    Path secret = directory.resolve("secret");
    PrivateFile.writeSecret(secret);
    String line = "control-secret-file \"" + secret + "\"";
    MemberConfiguration image = reading(line, "database vedette");
    assertThat(image.withDatabase("mymaster").access())
        .isEqualTo(reading(line, "database mymaster").access())
        .isNotEqualTo(image.access());
  }

  @Test
  void anUnreadableIncludeOrCertificateIsNamed() {
    assertThatThrownBy(() -> reading("include " + directory.resolve("closed.conf")))
        .hasMessageContaining("closed.conf': No such file or directory");
    assertThatThrownBy(() -> reading("port 0", "tls-ca-cert-file " + directory).access())
        .hasMessageContaining("cannot read " + directory + ": ");
  }
}
