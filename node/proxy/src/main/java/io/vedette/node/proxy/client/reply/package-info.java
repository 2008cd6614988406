/** Returns a client's replies in order, and limits its commands in flight. */
package io.vedette.node.proxy.client.reply;
