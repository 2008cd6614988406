/**
 * The checks of the chaos drill, which evaluate what clients observed and do no I/O. Start with
 * {@link io.vedette.drill.check.Check}, which lists the verified properties.
 */
package io.vedette.drill.check;
