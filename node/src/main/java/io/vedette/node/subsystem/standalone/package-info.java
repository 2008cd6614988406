/**
 * Settings that apply only to a standalone server, such as {@code replicaof}. In a cluster, the
 * sentinels and the node determine them. See {@link
 * io.vedette.node.subsystem.standalone.StandaloneSubsystem} and {@link
 * io.vedette.node.settings.ServerDirectives}.
 */
package io.vedette.node.subsystem.standalone;
