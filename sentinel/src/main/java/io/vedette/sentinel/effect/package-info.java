/**
 * The output of the sentinel core: actions that its actor executes.
 *
 * <p>Start with {@link io.vedette.sentinel.effect.Effect}. {@link
 * io.vedette.sentinel.effect.Outbox} collects effects, and {@link
 * io.vedette.sentinel.effect.WriteAhead} delays votes until they are on disk.
 */
package io.vedette.sentinel.effect;
