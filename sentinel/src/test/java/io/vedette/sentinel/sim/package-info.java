/**
 * A deterministic simulation of real sentinel cores with model shard copies and clients. It runs on
 * one thread in virtual time, with crashes, pauses and network partitions chosen by a seed.
 *
 * <p>Start with {@link io.vedette.sentinel.sim.Cluster}. {@link
 * io.vedette.sentinel.sim.SafetyInvariants} are checked after every event.
 */
package io.vedette.sentinel.sim;
