/** Decides where each client command goes. Start with {@code CommandRouter}. */
package io.vedette.node.proxy.routing;
