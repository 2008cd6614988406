package io.vedette.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.runtime.Release;
import io.vedette.testkit.Checkout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReleaseVersionTest {
  @ParameterizedTest
  @CsvSource({
    "pom.xml, <version>",
    "deploy/package/helm/vedette/Chart.yaml, 'version: '",
    "deploy/package/helm/vedette/Chart.yaml, 'appVersion: '",
    "deploy/package/kubernetes/kustomization.yaml, 'newTag: '"
  })
  void thePackagesHaveTheReportedVersion(String file, String label) {
    assertThat(Checkout.resolve(file)).content().contains(label + Release.VERSION);
  }
}
