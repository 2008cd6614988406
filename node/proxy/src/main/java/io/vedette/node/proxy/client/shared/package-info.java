/** State that the clients of all event loops share, and what is known of the other proxies. */
package io.vedette.node.proxy.client.shared;
