/**
 * {@link io.vedette.sentinel.socket.ReconnectingConnection}, which both kinds of sentinel use to
 * connect to the processes that they monitor.
 */
package io.vedette.sentinel.socket;
