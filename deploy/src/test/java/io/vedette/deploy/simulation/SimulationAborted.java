package io.vedette.deploy.simulation;

import io.vedette.deploy.simulation.workload.Violation;

/** Ends a run after a violation that makes the remaining checks impossible. */
final class SimulationAborted extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final Violation.Kind kind;

  SimulationAborted(Violation.Kind kind, String detail) {
    super(detail);
    this.kind = kind;
  }

  Violation.Kind kind() {
    return kind;
  }
}
