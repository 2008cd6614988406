/**
 * Entry points. {@link io.vedette.node.NodeMain} starts the {@code server}, {@code node} and {@code
 * proxy} processes. {@link io.vedette.node.Vedette} is the public API for embedding a server in
 * tests, configured by {@link io.vedette.node.VedetteOptions}.
 */
package io.vedette.node;
