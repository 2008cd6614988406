/**
 * Decides where shard copies, masters and slots belong, and plans the steps that move them there.
 *
 * <p>Start with {@link io.vedette.sentinel.placement.InitialPlacement} and {@link
 * io.vedette.sentinel.placement.CopyPlacement} for shard copies, {@link
 * io.vedette.sentinel.placement.MasterRebalancer} for masters, and {@link
 * io.vedette.sentinel.placement.Resharding} and {@link io.vedette.sentinel.placement.SlotPlan} for
 * slots.
 */
package io.vedette.sentinel.placement;
