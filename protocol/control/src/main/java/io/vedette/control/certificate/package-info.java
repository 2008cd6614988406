/**
 * ASN.1 DER encoding for generating X.509 certificates; see {@link
 * io.vedette.control.certificate.Der}.
 */
package io.vedette.control.certificate;
