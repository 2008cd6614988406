/**
 * Point-in-time recovery: lists an archive, and rebuilds the database as it was at a given time.
 * Start with {@link io.vedette.cli.recovery.PointInTimeRecovery}.
 */
package io.vedette.cli.recovery;
