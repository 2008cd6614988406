/**
 * Standby clusters: applies the archive to a standby, and changes the roles of the sites that share
 * a destination. The sites communicate only through that destination.
 */
package io.vedette.backup.site;
