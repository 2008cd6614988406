package io.vedette.node.subsystem.drill;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.subsystem.drill.socket.NetworkPartition;
import io.vedette.runtime.config.Directive;
import io.vedette.transport.FaultPoints;

/** Registers {@link DrillCommand} and installs the fault injection hooks that drills use. */
public final class DrillSubsystem implements Subsystem {
  /** Whether operators may inject faults into this process. */
  public static final Directive<Boolean> ENABLE_DRILLS =
      Directive.yesNo("enable-drills", false).immutable();

  /** Installs the fault injection hooks. Call it before the first connection opens. */
  public static void prepare() {
    FaultPoints.open(new NetworkPartition(), SlowDisk::delay, SuspendedClocks.OF_PROCESS);
  }

  public DrillSubsystem(ShardCopyContext copy, Durability disk) {
    DrillCommand.register(
        copy.commands(),
        copy.settings().get(ENABLE_DRILLS),
        copy.authenticator().users(),
        disk::isEnabled);
  }
}
