/** Reads the append-only file for replicas that lack more than the memory holds. */
package io.vedette.node.subsystem.aof.backlog;
