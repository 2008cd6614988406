package io.vedette.control.wire;

import io.vedette.protocol.topology.Endpoint;

/**
 * Identifies this process to its peers.
 *
 * @param control the control address at which peers reach it
 * @param incarnation a random number that distinguishes this run of the process
 */
record ProcessIdentity(Endpoint control, long incarnation, DatabaseFilter database) {
  ProcessIdentity(Endpoint control, long incarnation) {
    this(control, incarnation, new DatabaseFilter());
  }
}
