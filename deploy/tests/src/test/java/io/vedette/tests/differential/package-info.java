/**
 * Differential tests: send the same seeded random commands to {@code vedette server} and {@code
 * redis-server}, and require equal replies and final data. Start with {@link
 * io.vedette.tests.differential.Differential}.
 *
 * <p>To add a data type, write a {@link io.vedette.tests.differential.CommandMix}, usually as a
 * {@link io.vedette.tests.differential.FormMix}, and list it in {@code DifferentialIT}.
 */
package io.vedette.tests.differential;
