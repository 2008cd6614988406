/**
 * Describes the contents of an archive and decides what can be restored or deleted. Performs no
 * I/O. Start with {@link io.vedette.backup.archive.catalog.RecoveryCatalog}.
 */
package io.vedette.backup.archive.catalog;
