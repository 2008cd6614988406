/** The form in which certificates are written. */
package io.vedette.control.certificate;
