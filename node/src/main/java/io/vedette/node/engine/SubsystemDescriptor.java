package io.vedette.node.engine;

import io.vedette.runtime.config.Directive;
import java.util.List;

/**
 * What there is of a {@link Subsystem} before there is a copy.
 *
 * @param directives that it honours
 * @param metrics what Prometheus gets of the numbers that it tells: lines of a number's name in
 *     INFO, its name there, a factor and an explanation
 */
public record SubsystemDescriptor(List<Directive<?>> directives, String metrics) {
  /** Tells no numbers of its own. */
  public SubsystemDescriptor(List<Directive<?>> directives) {
    this(directives, "");
  }
}
