/** Tests of backups, restores, imports and standby sites. */
package io.vedette.tests.process.backup;
