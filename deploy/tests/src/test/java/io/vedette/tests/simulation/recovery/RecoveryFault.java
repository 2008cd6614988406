package io.vedette.tests.simulation.recovery;

/** The faults of the recovery simulation. {@code -Dsim.faults=A,B} restricts the mix. */
enum RecoveryFault {
  /** A node is killed or loses power. */
  STOPPED_NODE,
  /** All nodes are killed or lose power, and restart one by one. */
  STOPPED_NODES,
  STOPPED_SENTINEL,
  /** A node restarts with an empty directory. */
  WIPED_NODE,
  WIPED_SENTINEL,
  /** The AOF directories or manifests are deleted under one running node, or under all. */
  DELETED_FILES,
  /** A node restarts with an earlier copy of its directory, like a restored virtual machine. */
  ROLLED_BACK_NODE,
  ROLLED_BACK_SENTINEL,
  /** A node restarts and needs seconds to load its files. */
  SLOW_LOADING,
  HUNG_DISK,
  FULL_DISK,
  FROZEN_NODE,
  /** A node is cut off from all other processes. */
  PARTITIONED_NODE,
  /** A master reaches the sentinels, but neither its replicas nor the proxies. */
  ISOLATED_MASTER,
  /** The operator removes a node, which another fault may have stopped. */
  LEAVE,
  /** The operator adds a node. */
  JOIN,
  /** A node never returns. The repair is to replace it. */
  LOST_NODE
}
