/** The drill that loses a primary site, promotes its standby, and switches back. */
package io.vedette.drill.site;
