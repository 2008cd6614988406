package io.vedette.tests.process.packaging;

import static io.vedette.tests.process.ContainerHost.quote;
import static io.vedette.tests.process.packaging.KubernetesCluster.poll;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.cluster.Directories;
import io.vedette.testkit.Checkout;
import io.vedette.tests.process.EarlierRelease;
import io.vedette.tests.process.RealTools;
import io.vedette.tests.process.TestDirectory;
import io.vedette.tests.process.packaging.ServiceWriter.Write;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Runs the Helm chart and the plain manifests on three kubelets while a client writes. After each
 * step, the database must become ready and must have every acknowledged write exactly once.
 */
@Tag("release")
@Timeout(40 * 60)
@Isolated("its kubelets and pods need both CPUs of a small machine")
class KubernetesIT {
  private static final String SENTINEL = "vedette-sentinels-0";
  private static final String CONFIG = "--config /etc/vedette/sentinel.conf";

  private static Path images;
  private static Path chart;
  private static Path earlierChart;

  private KubernetesCluster kubernetes;
  private ServiceWriter writer;
  private int pods = 6;
  private int verifiedWrites = 1;

  /** Runs before each test, so that each is reported as skipped. Only the first one builds. */
  @BeforeEach
  @Timeout(20 * 60)
  void startKubernetes(TestInfo test) throws IOException {
    KubernetesCluster.requireTools();
    Path tarball = RealTools.requirePackages().tarball();
    if (earlierChart == null) {
      images = TestDirectory.of("kubernetes-images");
      chart = KubernetesCluster.buildImage(tarball, images.resolve("current"));
      Path earlier = images.resolve("earlier");
      earlierChart = KubernetesCluster.buildImage(EarlierRelease.tarball(earlier), earlier);
    }
    Path directory = TestDirectory.of("kubernetes-" + test.getTestMethod().orElseThrow().getName());
    kubernetes = new KubernetesCluster(directory, images);
    kubernetes.awaitNodes();
  }

  @AfterEach
  void stopKubernetes() throws IOException {
    if (writer != null) {
      writer.close();
    }
    if (kubernetes != null) {
      kubernetes.close();
    }
  }

  @AfterAll
  static void deleteImages() throws IOException {
    if (images != null) {
      Directories.delete(images);
    }
  }

  @Test
  void theChartKeepsItsWrites() throws IOException {
    kubernetes.run(
        "openssl req -x509 -newkey rsa:2048 -nodes -subj /CN=vedette -keyout tls.key -out tls.crt"
            + " -addext subjectAltName=DNS:vedette.db.svc && kubectl create secret generic tls"
            + " --from-file tls.key --from-file tls.crt --from-file ca.crt=tls.crt");
    kubernetes.run(
        "helm install vedette %s --set tls.enabled=true,tls.existingSecret=tls,proxies.count=2",
        quote(earlierChart));
    pods += 2;
    startWriter("vedette-password", "tls.crt");
    upgrade();
    checkUsersAreSaved();
    checkHeadlessServices("nodes", "sentinels", "proxies");
    killMaster();
    drainMastersHost();
    loseVolumes();
    deleteAllPods();
    copyFiles();
    refuseUnsafeUpgrades();
  }

  @Test
  void thePlainManifestsKeepTheirWrites() throws IOException {
    kubernetes.run(
        "kubectl create secret generic vedette --from-literal control-secret=%s"
            + " --from-literal password=manifests && kubectl apply -k %s",
        "s".repeat(32), quote(Checkout.resolve("deploy/package/kubernetes")));
    startWriter("vedette", "");
    checkHeadlessServices("nodes", "sentinels");
    killMaster();
  }

  private void startWriter(String secret, String caFile) throws IOException {
    awaitReady();
    String password =
        kubernetes.run(
            "kubectl get secret %s --template '{{base64decode .data.password}}'", secret);
    writer = new ServiceWriter(kubernetes, password + " " + caFile);
    verify("installation");
  }

  /**
   * With {@code --reuse-values}, the new chart gets no defaults for its new values. The rollout
   * also changes {@code runAsUser}, because a second one would take minutes.
   */
  private void upgrade() throws IOException {
    assertThat(awaitReady()).contains(EarlierRelease.VERSION);
    vedette("cli", "acl setuser before on");
    attemptUpgrade(
            "podSecurityContext.runAsUser=7000,nodes.podLabels.team=shop,"
                + "nodes.extraEnv[0].name=TEAM,nodes.extraEnv[0].value=shop")
        .ofSuccess();
    kubernetes.run("kubectl rollout status statefulsets,deployments");
    verify("upgrade");
    assertThat(awaitReady()).doesNotContain(EarlierRelease.VERSION);
    assertThat(kubernetes.run("kubectl get pods -l team=shop -o name")).hasLineCount(3);
    assertThat(kubernetes.run("kubectl exec vedette-nodes-0 -- env")).contains("TEAM=shop");
  }

  /** The new {@code runAsUser} does not own the existing files, and must still replace them. */
  private void checkUsersAreSaved() {
    vedette("cli", "acl setuser after on");
    for (String role : List.of("node", "sentinel")) {
      String read = "kubectl exec vedette-%1$ss-0 -- cat /var/lib/vedette/%1$s/users";
      poll()
          .untilAsserted(() -> assertThat(kubernetes.run(read, role)).contains("before", "after"));
    }
  }

  /** A service mesh carries traffic between pods only on the ports of a headless Service. */
  private void checkHeadlessServices(String... roles) {
    // A loopback address ends with 7F in this table, and other pods cannot reach it.
    Pattern listener = Pattern.compile("(?<!7F):(\\p{XDigit}{4}) 0+:0000 0A ");
    for (String role : roles) {
      String sockets =
          kubernetes.run("kubectl exec service/vedette-%s -- bash -c 'cat /proc/net/tcp*'", role);
      assertThat(listener.matcher(sockets).results())
          .map(port -> Integer.toString(Integer.parseInt(port.group(1), 16)))
          .isNotEmpty()
          .isSubsetOf(
              kubernetes.field("service/vedette-" + role, ".spec.ports[*].port").split(" "));
    }
  }

  private void killMaster() throws IOException {
    String master = master();
    String container = kubernetes.field("pod/" + master, "..containerID");
    kubernetes.kill(master);
    poll().until(() -> !kubernetes.field("pod/" + master, "..containerID").equals(container));
    verify("killed master");
  }

  /** The evicted pods cannot start elsewhere, because their volumes are local. */
  private void drainMastersHost() throws IOException {
    String host = kubernetes.field("pod/" + master(), ".spec.nodeName");
    kubernetes.run("kubectl drain %s --delete-emptydir-data", host);
    writer.awaitWrites();
    kubernetes.run("kubectl uncordon %s", host);
    verify("drain");
  }

  private void loseVolumes() throws IOException {
    for (String pod : List.of(master(), "vedette-sentinels-1")) {
      String volume = kubernetes.field("pvc/data-" + pod, ".spec.volumeName");
      kubernetes.run("kubectl delete pvc/data-%1$s pod/%1$s", pod);
      verify("lost volume of " + pod);
      assertThat(kubernetes.field("pvc/data-" + pod, ".spec.volumeName")).isNotEqualTo(volume);
    }
  }

  private void deleteAllPods() throws IOException {
    kubernetes.run("kubectl delete pods --all");
    verify("deletion of all pods");
  }

  private void copyFiles() {
    kubernetes.run(
        """
        set -e
        echo content >sent
        kubectl cp sent %1$s:/tmp/a
        kubectl exec %1$s -- bash -ec 'cd /tmp; mkdir d; cp a b; mv b d/c; rm a'
        kubectl cp %1$s:/tmp/d received
        """,
        SENTINEL);
    assertThat(kubernetes.file("received/c")).hasContent("content");
  }

  /** These checks of the chart look up the installed release, so {@link ChartTest} lacks them. */
  private void refuseUnsafeUpgrades() {
    assertRefused("shards=5", "vedette reshard --shards 5");
    assertRefused("together={rq:}", "vedette reshard --together");
    assertRefused("database=other", "cannot be renamed");
    assertRefused("nodes.count=1,replicas=0", "one node at a time");
    assertRefused("sentinels.count=1", "vedette leave");
    assertRefused("tls.enabled=false,tls.existingSecret=", "tls.enabled cannot change");
    kubernetes.run("kubectl cordon host-{1..3} && kubectl delete pod %s", SENTINEL);
    assertRefused("image.tag=next", "not ready: " + SENTINEL);
  }

  private void assertRefused(String values, String message) {
    RealTools.Output output = attemptUpgrade(values);
    assertThat(output.text()).contains(message);
    assertThat(output.status()).isNotZero();
  }

  private RealTools.Output attemptUpgrade(String values) {
    return kubernetes.attempt(
        "helm upgrade vedette %s --reuse-values --set %s", quote(chart), quote(values));
  }

  /** Waits for the pods and for the database, and returns the output of {@code vedette status}. */
  private String awaitReady() {
    poll()
        .untilAsserted(() ->
            assertThat(kubernetes.run("kubectl get pods --no-headers").lines())
                .hasSize(pods)
                .allMatch(pod -> pod.matches("\\S+ +1/1 +Running .*")));
    return vedette("status", "--wait 300");
  }

  private String master() {
    MatchResult master =
        Pattern.compile("(\\S+) +master ").matcher(awaitReady()).results().findAny().orElseThrow();
    return master.group(1);
  }

  private String vedette(String command, String arguments) {
    return kubernetes.run(
        "kubectl exec %s -- vedette %s %s %s", SENTINEL, command, CONFIG, arguments);
  }

  /** Also logs the step's longest pause, which depends too much on the machine for a limit. */
  private void verify(String step) throws IOException {
    awaitReady();
    List<Write> writes = writer.awaitWrites();
    List<String> stored = vedette("cli", "lrange writes 0 -1").lines().toList();
    Set<String> distinct = new HashSet<>(stored);
    assertThat(writes.stream().map(Write::number).filter(number -> !distinct.contains(number)))
        .as("lost writes after the %s", step)
        .isEmpty();
    assertThat(stored.size()).as("writes, with repetitions").isEqualTo(distinct.size());
    long pauseMillis =
        IntStream.range(verifiedWrites, writes.size())
            .mapToLong(i -> writes.get(i).millis() - writes.get(i - 1).millis())
            .max()
            .orElseThrow();
    verifiedWrites = writes.size();
    System.out.printf(
        Locale.ROOT,
        "%tT %s: %d writes, longest pause %d ms%n",
        LocalTime.now(),
        step,
        verifiedWrites,
        pauseMillis);
  }
}
