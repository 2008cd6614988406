package io.vedette.node.copy;

import io.vedette.node.subsystem.standalone.StandaloneSubsystem;
import java.util.Optional;

/** The subsystems that decide whether a copy is a master or a replica, and which slots it owns. */
sealed interface RoleSubsystems permits RoleSubsystems.Standalone, ClusterRole {
  /** A server outside a cluster, whose role REPLICAOF sets. */
  record Standalone(StandaloneSubsystem subsystem) implements RoleSubsystems {
    Standalone(DataSubsystems data) {
      this(new StandaloneSubsystem(data.copy, data.stream, data.snapshot.saver()));
    }
  }

  default Optional<ClusterRole> cluster() {
    return this instanceof ClusterRole cluster ? Optional.of(cluster) : Optional.empty();
  }
}
