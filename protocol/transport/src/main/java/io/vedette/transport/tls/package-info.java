/**
 * TLS of a process: by Redis's directives, for the ports where clients come and for the connections
 * that it makes itself. {@link io.vedette.transport.tls.Tls} is the door.
 */
package io.vedette.transport.tls;
