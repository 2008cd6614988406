/**
 * Generates TLS certificates for a cluster. {@link
 * io.vedette.cluster.certificate.CertificateAuthority} is a private CA, and {@link
 * io.vedette.cluster.certificate.CertificateDirectories} writes the files for each host.
 */
package io.vedette.cluster.certificate;
