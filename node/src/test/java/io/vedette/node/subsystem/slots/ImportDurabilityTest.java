package io.vedette.node.subsystem.slots;

import static io.vedette.node.subsystem.replication.master.SourcePersistence.MEMORY_ONLY;
import static io.vedette.node.subsystem.replication.master.SourcePersistence.ON_DISK;
import static io.vedette.node.subsystem.replication.master.SourcePersistence.UNKNOWN;
import static io.vedette.node.subsystem.slots.MigratingKeysRig.out;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.node.engine.ShardRig.Connection;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.snapshot.FakeSnapshotSaver;
import io.vedette.node.subsystem.snapshot.SnapshotSaver;
import java.lang.reflect.Proxy;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ImportDurabilityTest {
  private final MigratingKeysRig rig = new MigratingKeysRig();
  private final Connection client = rig.shard.connect();
  private final FakeSnapshotSaver saver = new FakeSnapshotSaver();
  private final ImportDurability durability =
      new ImportDurability(rig.shard.copy, rig.moving, rig.shard.replication);
  private long fsyncRequestedOffset;
  private long fsyncedOffset = Durability.NOTHING;
  private int replies;

  @BeforeEach
  void begin() {
    rig.shard.replication.persistence().attach(saver);
    rig.arriving();
    write();
  }

  private long write() {
    client.send("INCR " + out(0));
    return rig.shard.log.offset();
  }

  private void enableAppendOnlyFile() {
    Object disk =
        Proxy.newProxyInstance(
            Durability.class.getClassLoader(),
            new Class<?>[] {Durability.class},
            (_, method, arguments) ->
                switch (method.getName()) {
                  case "isEnabled" -> true;
                  case "durableOffset" -> fsyncedOffset;
                  case "requestSync" -> fsyncRequestedOffset = (long) arguments[0];
                  default -> method.invoke(Durability.NONE, arguments);
                });
    rig.shard.replication.setDisk((Durability) disk);
  }

  @Test
  void savesBeforeAndAfterTheHandoverButNotDuringIt() {
    durability.tick(false, UNKNOWN);
    assertThat(saver.requestedOffset).isEqualTo(SnapshotSaver.NOTHING);
    durability.tick(true, ON_DISK);
    assertThat(durability.isReadyForHandover()).isFalse();
    saver.complete();
    assertThat(durability.isReadyForHandover()).isTrue();

    long lastWrite = write();
    durability.confirm(7, () -> replies++);
    assertThat(replies).isOne();
    assertThat(saver.requestedOffset).isLessThan(lastWrite);

    rig.arrived();
    durability.onTopology();
    durability.tick(false, UNKNOWN);
    assertThat(saver.requestedOffset).isEqualTo(lastWrite);
    assertThat(durability.progressAfterHandover()).isPresent();
    saver.complete();
    durability.tick(false, UNKNOWN);
    assertThat(durability.progressAfterHandover()).isEmpty();
  }

  @Test
  void aRestartedImportNeedsAnotherSnapshot() {
    durability.tick(true, ON_DISK);
    saver.complete();
    durability.tick(false, UNKNOWN);
    write();
    durability.tick(true, ON_DISK);
    durability.confirm(7, () -> replies++);
    assertThat(durability.isReadyForHandover()).isFalse();
    assertThat(replies).isZero();
  }

  @Test
  void repliesOnlyAfterTheFsync() {
    enableAppendOnlyFile();
    durability.tick(true, ON_DISK);
    fsyncedOffset = fsyncRequestedOffset;
    assertThat(durability.isReadyForHandover()).isTrue();
    long lastWrite = write();
    durability.confirm(7, () -> replies++);
    write();
    durability.confirm(7, () -> replies++);
    assertThat(replies).isZero();
    assertThat(fsyncRequestedOffset).isEqualTo(lastWrite);
    fsyncedOffset = lastWrite;
    durability.replyIfConfirmed();
    assertThat(replies).isOne();
    assertThat(saver.requestedOffset).isEqualTo(SnapshotSaver.NOTHING);
  }

  @Test
  void savesNothingUntilTheOldOwnerKeepsDataOnDisk() {
    saver.isInUse = false;
    durability.tick(true, MEMORY_ONLY);
    assertThat(durability.isReadyForHandover()).isTrue();
    assertThat(saver.requestedOffset).isEqualTo(SnapshotSaver.NOTHING);
    durability.tick(true, ON_DISK);
    assertThat(durability.isReadyForHandover()).isFalse();
    saver.complete();
    assertThat(durability.isReadyForHandover()).isTrue();
  }

  @Test
  void waitsOnlyBrieflyForAnOldOwnerOfAnOlderRelease() {
    saver.isInUse = false;
    durability.tick(false, UNKNOWN);
    durability.tick(true, UNKNOWN);
    assertThat(durability.isReadyForHandover()).isFalse();
    rig.shard.nowMs += 2_000;
    durability.tick(true, UNKNOWN);
    assertThat(durability.isReadyForHandover()).isTrue();
  }

  @Test
  void reportsAFailingOrStalledDisk() {
    durability.tick(true, ON_DISK);
    assertThat(durability.problemReason()).isEmpty();
    rig.shard.nowMs += 30_000;
    assertThat(durability.problemReason()).contains("waiting 30 s");
    saver.failure = "No space left on device";
    assertThat(durability.problemReason())
        .contains("cannot save a snapshot: No space left on device");
  }

  @Test
  void reportsAnFsyncThatIsTooSlowForTheHandover() {
    enableAppendOnlyFile();
    durability.tick(true, ON_DISK);
    fsyncedOffset = fsyncRequestedOffset;
    write();
    durability.confirm(7, () -> replies++);
    rig.shard.nowMs += 500;
    durability.tick(true, ON_DISK);
    assertThat(durability.problemReason()).contains("within 500 ms");
  }
}
