package io.vedette.tests.simulation;

import io.vedette.tests.simulation.workload.SimViolation;

/** Ends a run after a violation that makes the remaining checks impossible. */
public final class SimulationAborted extends RuntimeException {
  private static final long serialVersionUID = 1;

  private final SimViolation.Kind kind;

  public SimulationAborted(SimViolation.Kind kind, String detail) {
    super(detail);
    this.kind = kind;
  }

  public SimViolation.Kind kind() {
    return kind;
  }
}
