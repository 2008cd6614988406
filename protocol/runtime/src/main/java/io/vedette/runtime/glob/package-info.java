/**
 * Glob-style pattern matching on bytes, as used by {@code KEYS}, {@code SCAN MATCH} and {@code
 * CONFIG GET}; see {@link io.vedette.runtime.glob.Glob}.
 */
package io.vedette.runtime.glob;
