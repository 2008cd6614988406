package io.vedette.tests.process.backup;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.vedette.backup.schedule.BackupStatus;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.cluster.local.LocalCluster;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.cluster.process.Launcher;
import io.vedette.cluster.view.ClusterView;
import io.vedette.protocol.topology.SiteRole;
import io.vedette.protocol.topology.SiteStatus;
import io.vedette.tests.process.Servers;
import io.vedette.tests.process.TestDeployment;
import io.vedette.tests.process.TestDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/**
 * Operates a primary and a standby with the command line and a real S3 server. It covers what
 * {@code StandbySimTest} replaces with models: the archiver, the storage, users and settings.
 */
class StandbyIT {
  private static final String DESTINATION = SeaweedServer.BUCKET + "/sites";
  private static final int KEYS = 100;

  /** Starting a standby loads the S3 client in two processes, one after the other. */
  private static final Duration COMMAND_TIMEOUT = Duration.ofMinutes(5);

  private final Path eastDir = TestDirectory.of("standby-east");
  private final Path westDir = TestDirectory.of("standby-west");

  private SeaweedServer s3;

  private TestDeployment east;
  private TestDeployment west;

  @AfterEach
  void stop() {
    Stream.of(eastDir, westDir)
        .filter(Files::exists)
        .forEach(dir -> new LocalCluster(dir, Launcher.ofCheckout()).destroy());
    if (s3 != null) {
      s3.close();
    }
  }

  @Test
  void aStandbyFollowsSwitchesOverAndReplacesARunningPrimary() throws IOException {
    s3 = new SeaweedServer("standby-s3");

    east = up(eastDir, "--shards=2");
    s3.awaitReady();
    call(
        east,
        "EVAL",
        "for i = 1, ARGV[1] do redis.call('set', 'key:' .. i, i) end",
        "0",
        "" + KEYS);
    call(east, "CONFIG", "SET", "backup-destination", DESTINATION, "backup-archive", "yes");
    await().atMost(WAIT_TIMEOUT).until(() -> BackupStatus.parse(infoOf(east)).archiveLagMs() >= 0);
    west = up(westDir, "--standby-of=" + DESTINATION);

    followEverything();
    followAReshard();
    switchOver();
    promoteBesideTheRunningPrimary();
  }

  private void followEverything() throws IOException {
    call(east, "ACL", "SETUSER", "reader", "on", ">secret", "~*", "+get");
    call(east, "CONFIG", "SET", "hash-max-listpack-entries", "77");
    call(east, "FUNCTION", "LOAD", "#!lua name=lib\nredis.register_function('f', function() end)");
    call(east, "SET", "expiring", "v", "PXAT", "4000000000000");
    call(east, "SET", "expired", "v", "PX", "1");
    awaitFollowed(west);
    assertThat(call(west, "PEXPIRETIME", "expiring").text()).isEqualTo("4000000000000");
    assertThat(call(west, "EXISTS", "expired").text()).isEqualTo("0");
    assertThat(call(west, "FUNCTION", "LIST").items()).hasSize(1);
    assertThat(Servers.call(west.proxy(), "SET", "a", "b").text()).startsWith("READONLY");
    awaitReply(west, "OK", "AUTH", "reader", "secret");
    // Without an archive, the standby would be unfit as a primary.
    call(west, "CONFIG", "SET", "backup-archive", "no");
    awaitSetting(west, "backup-archive", "yes");
    awaitSetting(west, "hash-max-listpack-entries", "77");
  }

  private static void awaitSetting(TestDeployment site, String name, String value) {
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> call(site, "CONFIG", "GET", name).items().getLast().is(value));
  }

  private void followAReshard() throws IOException {
    run("reshard", "--shards=3", "--dir=" + eastDir);
    call(east, "DEL", "expiring");
    awaitFollowed(west);
    // A view has no shards if the only sentinel does not answer within 2 s.
    assertThat(
            await()
                .atMost(WAIT_TIMEOUT)
                .until(
                    () -> ClusterView.look(west.state().inventory()).shards(), it -> !it.isEmpty()))
        .hasSize(3);
    awaitReply(west, "" + KEYS, "DBSIZE");
    assertThat(call(west, "KEYS", "*").items()).hasSize(KEYS);
  }

  private void switchOver() throws IOException {
    call(east, "SET", "last", "east");
    assertThat(run("standby", "switchover", "--dir=" + westDir)).contains("in term 1");
    awaitReply(west, "east", "SET", "last", "west", "GET");
    awaitFollowed(east);
    assertThat(call(east, "GET", "last").text()).isEqualTo("west");
    // The masters can follow the archive before their replicas are in sync.
    await()
        .atMost(WAIT_TIMEOUT)
        .untilAsserted(() ->
            assertThat(run("status", "--dir=" + eastDir)).containsPattern("site +standby, lag"));
  }

  private void promoteBesideTheRunningPrimary() throws IOException {
    call(east, "CONFIG", "SET", "backup-standby-delay", "1h");
    await().atMost(WAIT_TIMEOUT).until(() -> statusOf(east).delaySeconds() > 0);
    long untilMs = System.currentTimeMillis();
    call(west, "SET", "last", "mistake");
    assertThat(run("standby", "promote", "--yes", "--until=" + untilMs, "--dir=" + eastDir))
        .contains("will be discarded", "in term 2");
    awaitReply(east, "west", "SET", "last", "promoted", "GET");
    await().atMost(WAIT_TIMEOUT).until(() -> statusOf(west).role() == SiteRole.FENCED);
    awaitReply(west, SiteRole.FENCED.writeRefusal().reply(), "DEL", "probe");

    assertThat(run("standby", "rejoin", "--dir=" + westDir)).contains("now a standby, in term 2.");
    awaitFollowed(west);
    assertThat(call(west, "GET", "last").text()).isEqualTo("promoted");
    assertThat(run("lost-writes", "show", "--dir=" + westDir)).contains("mistake");
  }

  private TestDeployment up(Path dir, String option) {
    Servers.onFreePort(
        port -> run("up", "--dir=" + dir, "--port=" + port, "--nodes=2", "--sentinels=1", option));
    return TestDeployment.of(dir);
  }

  private static void awaitFollowed(TestDeployment standby) {
    long nowMs = System.currentTimeMillis();
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> statusOf(standby), it -> it.role() == SiteRole.STANDBY && it.cutMs() > nowMs);
  }

  private static void awaitReply(TestDeployment site, String expected, String... command) {
    await()
        .atMost(WAIT_TIMEOUT)
        .until(() -> Servers.call(site.proxy(), command).text(), expected::equals);
  }

  private static SiteStatus statusOf(TestDeployment site) throws IOException {
    return SiteStatus.parse(infoOf(site));
  }

  private static String infoOf(TestDeployment site) throws IOException {
    return Servers.call(site.sentinels().getFirst(), "INFO", "sentinel").text();
  }

  private static Reply call(TestDeployment site, String... command) throws IOException {
    try (RespClient client = site.connect()) {
      return client.require(command);
    }
  }

  private String run(String... arguments) {
    List<String> command = new ArrayList<>(List.of("env", "VEDETTE_BUILD=never"));
    s3.environment().forEach((name, value) -> command.add(name + "=" + value));
    command.add(Launcher.ofCheckout().script());
    command.addAll(List.of(arguments));
    ExternalProgram.Output output = ExternalProgram.run(command, COMMAND_TIMEOUT);
    assertThat(output.status()).as(output.text()).isZero();
    return output.text();
  }
}
