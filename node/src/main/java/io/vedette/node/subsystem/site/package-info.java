/** Receives the archive on a standby's masters, and the archive's lag on a primary's copies. */
package io.vedette.node.subsystem.site;
