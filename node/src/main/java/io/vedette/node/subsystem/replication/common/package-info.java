/**
 * What the master's and the replica's side of replication share: the messages between their actors,
 * their settings, and the copy's position in the stream.
 */
package io.vedette.node.subsystem.replication.common;
