/**
 * TLS for client ports and outgoing connections, configured with Redis's {@code tls-*} directives.
 * Start with {@link io.vedette.transport.tls.Tls}. {@link io.vedette.transport.tls.TlsContexts}
 * holds the loaded certificates, and {@link io.vedette.transport.tls.PemFile} parses them.
 */
package io.vedette.transport.tls;
