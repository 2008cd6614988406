/**
 * Compares the copies of a shard at one offset, and reads their append-only files. Start with
 * {@link io.vedette.node.subsystem.verify.VerifySubsystem}.
 */
package io.vedette.node.subsystem.verify;
