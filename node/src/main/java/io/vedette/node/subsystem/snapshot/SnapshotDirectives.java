package io.vedette.node.subsystem.snapshot;

import io.vedette.runtime.config.Directive;
import java.util.List;

/** The directives about snapshots on disk, with Redis's names and defaults. */
public final class SnapshotDirectives {
  /** A name in {@code dir}, without a path. */
  public static final Directive<String> DBFILENAME =
      Directive.text("dbfilename", "dump.rdb")
          .unless(name ->
              name.isEmpty() || name.contains("/")
                  ? "dbfilename can't be a path, just a filename"
                  : null)
          .guarded();

  /** Marks {@code save} as not configured, so that the process can apply its default. */
  private static final SavePoints NOT_CONFIGURED = new SavePoints(List.of());

  public static final Directive<SavePoints> SAVE =
      Directive.of("save", new SavePointsType(NOT_CONFIGURED), NOT_CONFIGURED);
  public static final Directive<Boolean> STOP_WRITES_ON_BGSAVE_ERROR =
      Directive.yesNo("stop-writes-on-bgsave-error", true);
  public static final Directive<Boolean> RDBCHECKSUM =
      Directive.yesNo("rdbchecksum", true).immutable();
  public static final Directive<Boolean> RDB_SAVE_INCREMENTAL_FSYNC =
      Directive.yesNo("rdb-save-incremental-fsync", true);

  private SnapshotDirectives() {}

  public static List<Directive<?>> all() {
    return List.of(
        DBFILENAME, SAVE, STOP_WRITES_ON_BGSAVE_ERROR, RDBCHECKSUM, RDB_SAVE_INCREMENTAL_FSYNC);
  }
}
