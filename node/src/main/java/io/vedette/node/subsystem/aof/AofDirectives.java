package io.vedette.node.subsystem.aof;

import io.vedette.runtime.config.Directive;
import java.util.List;

/** The directives about the append-only file, with Redis's names and defaults. */
public final class AofDirectives {
  public static final Directive<Boolean> APPENDONLY = Directive.yesNo("appendonly", false);

  public static final Directive<FsyncPolicy> APPENDFSYNC =
      Directive.choice("appendfsync", FsyncPolicy.EVERYSEC);

  public static final Directive<String> APPENDFILENAME =
      Directive.text("appendfilename", "appendonly.aof")
          .immutable()
          .unless(name ->
              name.isEmpty() || name.contains("/")
                  ? "appendfilename can't be a path, just a filename"
                  : null);

  public static final Directive<String> APPENDDIRNAME =
      Directive.text("appenddirname", "appendonlydir")
          .immutable()
          .unless(name ->
              name.isEmpty() || name.contains("/")
                  ? "appenddirname can't be a path, just a dirname"
                  : null);

  public static final Directive<Boolean> NO_APPENDFSYNC_ON_REWRITE =
      Directive.yesNo("no-appendfsync-on-rewrite", false);

  public static final Directive<Integer> AUTO_AOF_REWRITE_PERCENTAGE =
      Directive.integer("auto-aof-rewrite-percentage", 100, 0, Integer.MAX_VALUE);

  public static final Directive<Long> AUTO_AOF_REWRITE_MIN_SIZE =
      Directive.memory("auto-aof-rewrite-min-size", 64L << 20, 0, Long.MAX_VALUE);

  public static final Directive<Boolean> AOF_TIMESTAMP_ENABLED =
      Directive.yesNo("aof-timestamp-enabled", false);

  public static final Directive<Boolean> AOF_LOAD_TRUNCATED =
      Directive.yesNo("aof-load-truncated", true);

  private AofDirectives() {}

  static List<Directive<?>> all() {
    return List.of(
        APPENDONLY,
        APPENDFSYNC,
        APPENDFILENAME,
        APPENDDIRNAME,
        NO_APPENDFSYNC_ON_REWRITE,
        AUTO_AOF_REWRITE_PERCENTAGE,
        AUTO_AOF_REWRITE_MIN_SIZE,
        AOF_TIMESTAMP_ENABLED,
        AOF_LOAD_TRUNCATED);
  }
}
