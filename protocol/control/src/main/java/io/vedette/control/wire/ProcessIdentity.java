package io.vedette.control.wire;

import io.vedette.protocol.topology.Endpoint;

/**
 * Who this process is to its peers.
 *
 * @param control under which they reach it
 * @param incarnation random, of this process
 */
record ProcessIdentity(Endpoint control, long incarnation) {}
