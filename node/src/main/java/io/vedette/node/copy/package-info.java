/**
 * Builds a shard copy. {@link io.vedette.node.copy.CopyAssembly} creates and connects its
 * subsystems, {@link io.vedette.node.copy.ServingState} decides which commands it may serve at
 * present, and {@link io.vedette.node.copy.CopyDirectives} lists its directives.
 */
package io.vedette.node.copy;
