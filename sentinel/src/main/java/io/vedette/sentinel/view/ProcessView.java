package io.vedette.sentinel.view;

import io.vedette.control.message.Role;
import io.vedette.protocol.topology.Endpoint;

/**
 * A process of the database as this sentinel knows it.
 *
 * @param endpoint a node's host and port-base, a proxy's client port, a sentinel's API
 * @param alive heard of within the last three seconds
 * @param trouble what keeps it from serving, by its own word; empty if nothing does
 */
public record ProcessView(
    Role role,
    String name,
    long pid,
    Endpoint control,
    Endpoint endpoint,
    boolean alive,
    String trouble) {}
