package io.vedette.embedded.junit;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.embedded.VedetteCluster;
import io.vedette.embedded.VedetteMember;
import java.net.URI;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.BeforeEachCallback;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.RegisterExtension;
import redis.clients.jedis.Jedis;

class VedetteClusterExtensionTest {
  private ExtensionContext context;

  @RegisterExtension final BeforeEachCallback capture = it -> context = it;

  private static VedetteClusterExtension newExtension() {
    return new VedetteClusterExtension(VedetteCluster.with().nodes(1).sentinels(1));
  }

  private VedetteCluster runClass(VedetteClusterExtension extension) {
    extension.beforeAll(context);
    VedetteCluster cluster = runTest(extension);
    extension.afterAll(context);
    return cluster;
  }

  private VedetteCluster runTest(VedetteClusterExtension extension) {
    extension.beforeEach(context);
    VedetteCluster cluster = extension.cluster();
    try (Jedis client = new Jedis(URI.create(cluster.uri()), 120_000)) {
      assertThat(client.incr("tests")).isOne();
    }
    extension.afterEach(context);
    return cluster;
  }

  @Test
  void aStaticFieldKeepsItsClusterWhichIsSuspendedWhileOthersRun() {
    VedetteClusterExtension inherited = newExtension();
    VedetteCluster cluster = runClass(inherited);
    assertThat(cluster.members()).allMatch(VedetteMember::isRunning);
    assertThat(runClass(newExtension())).isNotSameAs(cluster);
    runClass(newExtension());
    assertThat(cluster.members()).noneMatch(VedetteMember::isRunning);
    inherited.beforeAll(context);
    try (Jedis client = new Jedis(URI.create(cluster.uri()), 120_000)) {
      assertThat(client.dbSize()).as("keys before the first test").isZero();
    }
    assertThat(runTest(inherited)).isSameAs(cluster);
    inherited.afterAll(context);
  }

  @Test
  @Tag("release")
  void theOldestOfManyClustersIsClosed() {
    VedetteCluster oldest = runClass(newExtension());
    for (int i = 0; i < 32; i++) {
      assertThat(oldest.directory()).exists();
      runClass(newExtension());
    }
    assertThat(oldest.directory()).doesNotExist();
  }

  @Test
  void faultsEndBeforeTheNextTest() {
    VedetteClusterExtension extension = newExtension();
    extension.beforeAll(context);
    VedetteCluster cluster = runTest(extension);
    cluster.member("node-1").isolate();
    cluster.proxy().dropNextReply();
    runTest(extension);
    extension.afterAll(context);
  }

  @Test
  void anInstanceFieldClosesItsClusterAfterTheTest() {
    assertThat(runTest(newExtension()).directory()).doesNotExist();
  }
}
