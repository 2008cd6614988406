/**
 * Predicts the cross-shard transactions after a reshard, and suggests placement rules. Only {@link
 * io.vedette.cli.advice.WorkloadSampling} does I/O. Key names hold one byte per char.
 */
package io.vedette.cli.advice;
