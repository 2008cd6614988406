package io.vedette.node.subsystem.drill;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig;
import io.vedette.node.engine.admission.DebugAccess;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class DrillCommandTest {
  private final List<String> struck = new ArrayList<>();
  private boolean usesDisk = true;
  private final ShardRig rig = new ShardRig(DebugAccess.NO);

  private final DrillCommand.Faults faults =
      new DrillCommand.Faults() {
        @Override
        public void end() {
          struck.add("end");
        }

        @Override
        public void pause(long ms) {
          struck.add("pause " + ms);
        }

        @Override
        public void suspend(long ms, boolean wallClockToo) {
          struck.add((wallClockToo ? "freeze " : "suspend ") + ms);
        }

        @Override
        public void cutOff(long ms) {
          struck.add("cut " + ms);
        }

        @Override
        public void slowDisk(long ms, long delayMs) {
          struck.add("disk " + ms + " " + delayMs);
        }
      };

  private void register(boolean isEnabled) {
    rig.commands.register(
        "vedette|drill",
        new DrillCommand(isEnabled, rig.authenticator.users(), () -> usesDisk, faults)::run);
  }

  @Test
  void requiresAnAuthenticatedPrivilegedUser() {
    register(true);
    ShardRig.Connection anybody = rig.connect();
    assertThat(anybody.send("VEDETTE DRILL END"))
        .startsWith("-NOPERM drills require a cluster member");
    anybody.send("ACL SETUSER ann on >pw ~* &* +@all -debug");
    anybody.send("ACL SETUSER root on >pw ~* &* +@all");
    ShardRig.Connection ann = rig.connect();
    ann.send("AUTH ann pw");
    assertThat(ann.send("VEDETTE DRILL END")).startsWith("-NOPERM");
    assertThat(struck).isEmpty();
    ann.send("AUTH root pw");
    assertThat(ann.send("VEDETTE DRILL END")).isEqualTo("+OK");
    assertThat(struck).containsExactly("end");
  }

  @Test
  void parsesAndValidatesTheArgumentsOfEachFault() {
    register(true);
    ShardRig.Connection admin = rig.connect();
    admin.send("ACL SETUSER default >pw");
    assertThat(admin.send("VEDETTE DRILL pause 30")).isEqualTo("+OK");
    assertThat(admin.send("VEDETTE DRILL suspend 31")).isEqualTo("+OK");
    assertThat(admin.send("VEDETTE DRILL freeze 32")).isEqualTo("+OK");
    assertThat(admin.send("VEDETTE DRILL cut 40")).isEqualTo("+OK");
    assertThat(admin.send("VEDETTE DRILL slow-disk 50 6")).isEqualTo("+OK");
    usesDisk = false;
    assertThat(admin.send("VEDETTE DRILL slow-disk 50 6")).endsWith("appendonly is no");
    assertThat(admin.send("VEDETTE DRILL pause 600001")).startsWith("-ERR milliseconds must be");
    assertThat(admin.send("VEDETTE DRILL pause")).startsWith("-ERR invalid drill");
    assertThat(struck)
        .containsExactly("pause 30", "suspend 31", "freeze 32", "cut 40", "disk 50 6");
  }

  @Test
  void rejectsDrillsUnlessTheyAreEnabled() {
    register(false);
    ShardRig.Connection admin = rig.connect();
    admin.send("ACL SETUSER default >pw");
    assertThat(admin.send("VEDETTE DRILL END")).endsWith("enable-drills is no");
    assertThat(struck).isEmpty();
  }
}
