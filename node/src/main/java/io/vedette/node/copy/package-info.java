/**
 * Builds a shard copy. Start with {@link io.vedette.node.copy.CopyAssembly}, which creates and
 * connects the subsystems. {@link io.vedette.node.copy.ServingState} decides which commands the
 * copy may currently serve, and {@link io.vedette.node.copy.CopyDirectives} lists its directives.
 */
package io.vedette.node.copy;
