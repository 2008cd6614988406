package io.vedette.cli.importer;

import io.vedette.client.ClientAccess.Login;
import java.nio.file.Path;
import java.util.Optional;

/**
 * The operator's choices for an import.
 *
 * @param checksOnly whether to stop after the checks, without copying anything
 * @param scans whether to copy key by key even if the source allows replication
 * @param skipsModules whether to skip module data instead of failing
 * @param replaces whether the target may have keys of its own
 * @param copiesSettings whether to copy the users and settings that differ on the target
 * @param spool the directory for data that arrives faster than the target accepts it
 * @param sentinelLogin the credentials for the source's sentinels, if they differ from the master's
 */
public record ImportOptions(
    End end,
    boolean checksOnly,
    boolean scans,
    boolean skipsModules,
    boolean replaces,
    boolean copiesSettings,
    Path spool,
    Optional<Login> sentinelLogin) {
  /** When the import finishes. */
  public enum End {
    /** Keep replicating from the source until the process is stopped. */
    NEVER,
    /** Finish when the target is in sync. */
    IN_SYNC,
    /** Finish when the target is in sync and the source no longer accepts writes. */
    SWITCHED
  }
}
