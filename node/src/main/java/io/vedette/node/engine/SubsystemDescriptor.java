package io.vedette.node.engine;

import io.vedette.runtime.config.Directive;
import java.util.List;

/**
 * Declares the directives and metrics of a {@link Subsystem}, which are needed before a shard copy
 * exists.
 *
 * @param directives the directives that it accepts
 * @param metrics its Prometheus metrics, one per line: INFO field, metric name, scale factor and
 *     help text
 */
public record SubsystemDescriptor(List<Directive<?>> directives, String metrics) {
  /** Creates a descriptor without metrics. */
  public SubsystemDescriptor(List<Directive<?>> directives) {
    this(directives, "");
  }
}
