package io.vedette.cli.hosts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class CertifiedNamesTest {
  private static final List<String> OWN = List.of("db4", "localhost", "127.0.0.1", "floating");

  private static String choose(String route, String... names) {
    return new CertifiedNames(List.of(names)).choose(route, OWN::contains);
  }

  @Test
  void prefersTheLocalAddressOfTheRoute() {
    assertThat(choose("10.0.0.4")).as("without a certificate").isEqualTo("10.0.0.4");
    assertThat(choose("10.0.0.4", "db4", "10.0.0.4")).isEqualTo("10.0.0.4");
    assertThat(choose("fd00::4", "db4", "fd00:0:0:0:0:0:0:4")).isEqualTo("fd00::4");
  }

  @Test
  void fallsBackToTheFirstCertificateNameOfThisMachine() {
    assertThat(choose("10.0.0.4", "db4", "floating")).isEqualTo("db4");
    assertThat(choose("10.0.0.4", "db3", "db4")).isEqualTo("db4");
  }

  @Test
  void aLoopbackNameServesOnlyAClusterOnThisMachine() {
    assertThat(choose("10.0.0.4", "localhost", "127.0.0.1", "db4")).isEqualTo("db4");
    assertThat(choose("127.0.0.1", "localhost")).isEqualTo("localhost");
  }

  @Test
  void asksForTheHostOptionIfNoCertificateNameMatches() {
    assertThatThrownBy(() -> choose("10.0.0.4", "db3", "*.example"))
        .hasMessageContainingAll("db3, *.example", "--host", "10.0.0.4");
  }

  @Test
  void aWildcardStandsForOneLabel() {
    CertifiedNames names = new CertifiedNames(List.of("*.example"));
    assertThat(names.accepts("DB4.example")).isTrue();
    assertThat(names.accepts("db4.eu.example")).isFalse();
    assertThat(names.accepts("example")).isFalse();
  }
}
