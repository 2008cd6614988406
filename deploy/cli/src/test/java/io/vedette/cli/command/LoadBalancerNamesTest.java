package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class LoadBalancerNamesTest {
  @TempDir private Path directory;

  private int certificates(String... arguments) {
    Stream<String> command = Stream.of("certificates", directory.toString());
    return VedetteCommand.execute(
        Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
  }

  private int init(String... options) {
    Stream<String> command = Stream.of("init", "--hosts", "db1", "--dir", directory.toString());
    return VedetteCommand.execute(
        Stream.concat(command, Stream.of(options)).toArray(String[]::new));
  }

  private List<String> names(String owner) throws Exception {
    try (InputStream in = Files.newInputStream(directory.resolve(owner).resolve("host.crt"))) {
      X509Certificate certificate =
          (X509Certificate) CertificateFactory.getInstance("X.509").generateCertificate(in);
      return certificate.getSubjectAlternativeNames().stream()
          .map(name -> name.get(1).toString())
          .toList();
    }
  }

  @Test
  void renewalsRotationsAndNewHostsKeepTheNames() throws Exception {
    assertThat(certificates("db1,10.0.0.1", "--client", "app")).isZero();
    assertThat(certificates("--load-balancer", "redis.example")).isZero();
    assertThat(names("db1")).containsExactly("db1", "10.0.0.1", "redis.example");
    assertThat(certificates("--load-balancer", "fd00::9,Redis.example")).isZero();
    assertThat(certificates("--renew")).isZero();
    assertThat(certificates("--rotate-ca", "start")).isZero();
    assertThat(certificates("db2")).isZero();

    String address = "fd00:0:0:0:0:0:0:9";
    assertThat(names("db1")).containsExactly("db1", "10.0.0.1", "redis.example", address);
    assertThat(names("db2")).containsExactly("db2", "redis.example", address);
    assertThat(names("app")).containsExactly("app");
  }

  @Test
  void aNewHostKeepsItsSecret() throws Exception {
    assertThat(certificates("db1", "--load-balancer", "redis.example")).isZero();
    assertThat(names("db1")).containsExactly("db1", "redis.example");
    assertThat(directory.resolve("db1/control.secret")).exists();
  }

  @Test
  void initAddsTheLoadBalancerNameToEveryHostCertificate() throws Exception {
    assertThat(init("--load-balancer", "redis.example")).as("without --tls").isEqualTo(2);
    assertThat(init("--tls", "--load-balancer", "redis.example")).isZero();
    assertThat(certificates("db2")).isZero();
    assertThat(names("db1")).containsExactly("db1", "redis.example");
    assertThat(names("db2")).containsExactly("db2", "redis.example");
  }

  @ParameterizedTest
  @ValueSource(strings = {"redis.example:6380", "10.0.0", "two names", "a,,b"})
  void anInvalidNameIsNotRemembered(String name) throws Exception {
    assertThat(certificates("db1")).isZero();
    assertThat(certificates("--load-balancer", name)).isOne();
    assertThat(certificates("--renew")).isZero();
    assertThat(names("db1")).containsExactly("db1");
  }

  @Test
  void aDirectoryWithoutHostsIsRejected() {
    assertThat(certificates("--load-balancer", "redis.example")).isOne();
    assertThat(directory).isEmptyDirectory();
  }
}
