package io.vedette.node.subsystem.slots;

import static io.vedette.node.subsystem.slots.MigratingKeysRig.in;
import static io.vedette.node.subsystem.slots.MigratingKeysRig.out;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig.Connection;
import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** A copy that starts with keys of other shards' slots logs their number. */
@Isolated("replaces System.out")
class ForeignKeyLogTest {
  private final MigratingKeysRig rig = new MigratingKeysRig();
  private final Connection client = rig.shard.connect();

  @BeforeEach
  void storeKeys() {
    client.send("MSET " + in(0) + " 1 " + in(1) + " 1 " + out(0) + " 1");
  }

  private String logOfTicks() {
    return logOf(() -> {
      rig.hidden.tick();
      rig.hidden.tick();
    });
  }

  private static String logOf(Runnable action) {
    ByteArrayOutputStream log = new ByteArrayOutputStream();
    PrintStream original = System.out;
    System.setOut(new PrintStream(log, true, StandardCharsets.UTF_8));
    try {
      action.run();
    } finally {
      System.setOut(original);
    }
    return log.toString(StandardCharsets.UTF_8);
  }

  @Test
  void keysOfDirectClientsStayVisibleBeforeTheFirstMigration() {
    rig.neverMoved();
    assertThat(logOfTicks())
        .containsOnlyOnce("shard-0 holds 2 keys in slots that other shards own");
    assertThat(client.send("DBSIZE")).isEqualTo(":3");
  }

  @Test
  void redirectsRefuseNewForeignKeysAndKeepTheOldOnes() {
    rig.neverMoved();
    rig.adoptRedirects();
    logOfTicks();
    rig.passMs(1_000);

    String log =
        logOf(() -> {
          assertThat(client.send("SET " + in(2) + " 1")).startsWith("-MOVED");
          assertThat(client.send("GET " + in(2))).startsWith("-MOVED");
        });

    assertThat(log).containsOnlyOnce("master name 'db'");
    assertThat(client.send("DEL " + in(0) + " " + in(1) + " " + out(0))).isEqualTo(":3");
  }

  @Test
  void keysOfMovedSlotsAreHidden() {
    rig.over();
    assertThat(logOfTicks())
        .containsOnlyOnce("shard-0 hides 2 keys in slots that other shards own");
    assertThat(client.send("DBSIZE")).isEqualTo(":1");
  }
}
