package io.vedette.node.subsystem.control.role;

import io.vedette.control.message.ReplicationProgress;
import io.vedette.protocol.topology.Shard;
import java.util.Optional;

/** Gives the cluster simulation access to package-private state of {@link CopyRoleController}. */
public final class CopyRoleControllerAccess {
  private CopyRoleControllerAccess() {}

  public static ReplicationProgress progress(CopyRoleController role, long nowMs) {
    return role.report(0, nowMs).progress();
  }

  public static Optional<Shard> shard(CopyRoleController role) {
    return role.shard();
  }
}
