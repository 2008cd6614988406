package io.vedette.http;

import io.vedette.runtime.config.Directive;
import java.util.List;

/** The directives of the HTTP port, shared by all kinds of process. */
public final class WebDirectives {
  /** The HTTP port; 0 disables it. */
  public static final Directive<Integer> PORT =
      Directive.integer("http-port", 0, 0, 65_535).immutable();

  /** Whether other machines may read without a login. */
  public static final Directive<Boolean> OPEN = Directive.yesNo("http-open", false).immutable();

  private WebDirectives() {}

  public static List<Directive<?>> all() {
    return List.of(PORT, OPEN);
  }
}
