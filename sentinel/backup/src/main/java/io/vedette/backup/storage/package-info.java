/**
 * The places where backups and archives are kept. Start with {@link
 * io.vedette.backup.storage.BackupStorage}.
 */
package io.vedette.backup.storage;
