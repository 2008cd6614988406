/** Connections of clients: their directives, CLIENT, PING, SELECT and the like. */
package io.vedette.node.subsystem.client;
