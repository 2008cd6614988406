package io.vedette.node.copy;

import io.vedette.control.BackupQueries;
import io.vedette.runtime.config.Directive;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Redis directives for unsupported features. A value that enables the feature is rejected, unless
 * {@link DirectiveFallbacks} skips it. Redis's default is accepted.
 */
final class UnsupportedDirectives {
  private static final String CLUSTER =
      "a standalone server cannot join a cluster; use 'vedette up' to start a cluster,"
          + " whose proxy works with non-cluster clients";
  private static final String MODULES = "modules are not supported";
  private static final String BACKUPS =
      "sentinels run scheduled backups; set this directive in their configuration files, or with"
          + " CONFIG SET through a proxy or sentinel";
  private static final String MARK = "socket marks are not supported; leave this directive at 0";

  private UnsupportedDirectives() {}

  static List<Directive<?>> all() {
    List<Directive<?>> all = new ArrayList<>();
    all.add(unless(Directive.yesNo("cluster-enabled", false).immutable(), on -> on, CLUSTER));
    all.add(
        unless(Directive.number("socket-mark-id", 0, 0, 0xFFFFFFFFL), mark -> mark != 0, MARK)
            .immutable());
    all.add(unless(Directive.texts("loadmodule").onlyInFiles(), _ -> true, MODULES));
    for (String name : BackupQueries.SETTINGS) {
      all.add(unless(Directive.texts(name).onlyInFiles(), _ -> true, BACKUPS));
    }
    return all;
  }

  private static <T> Directive<T> unless(
      Directive<T> directive, Predicate<T> enablesFeature, String reason) {
    return directive.unless(value -> enablesFeature.test(value) ? reason : null);
  }
}
