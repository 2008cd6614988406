package io.vedette.drill.workload;

import io.vedette.client.Reply;
import io.vedette.drill.check.Findings;
import io.vedette.drill.check.Invariants;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.check.Violation;
import io.vedette.drill.workload.ChaosConnection.Result;
import io.vedette.runtime.state.ProtocolState;
import java.util.List;
import java.util.Optional;

/**
 * Renames a token from shard to shard and checks both names after each attempt. No name is used
 * twice, so a delayed attempt finds no source key and changes nothing.
 */
final class RenameClient implements ChaosClient {
  private static final String TOKEN = "token";

  private enum State implements ProtocolState<State> {
    CREATE,
    RENAME,
    READ;

    @Override
    public boolean canTransitionTo(State next) {
      return next != READ || this == RENAME;
    }
  }

  private final ChaosKeys placement;
  private final Findings findings;
  private State state = State.CREATE;
  private long generation;

  /** The combined outcome of all attempts to rename this generation. */
  private Outcome attempts = Outcome.REFUSED;

  RenameClient(ChaosKeys placement, Findings findings) {
    this.placement = placement;
    this.findings = findings;
  }

  @Override
  public ChaosWorkload workload() {
    return ChaosWorkload.RENAME;
  }

  @Override
  public List<String> keys() {
    return List.of(oldName(), newName());
  }

  @Override
  public Optional<Outcome> step(ChaosConnection session) {
    return switch (state) {
      case CREATE -> unlessConfirmed(create(session));
      case RENAME -> Optional.of(rename(session));
      case READ -> unlessConfirmed(read(session));
    };
  }

  /** Only renames count as confirmed operations. */
  private static Optional<Outcome> unlessConfirmed(Result result) {
    return result.isConfirmed() ? Optional.empty() : Optional.of(result.outcome());
  }

  @Override
  public boolean verify(ChaosConnection session) {
    return state == State.CREATE || read(session).isConfirmed();
  }

  private Result create(ChaosConnection session) {
    Result result = session.call("SET", oldName(), TOKEN);
    if (result.isConfirmed()) {
      transitionTo(State.RENAME);
    } else if (result.outcome() == Outcome.UNKNOWN) {
      advance(1, State.CREATE);
    }
    return result;
  }

  private Outcome rename(ChaosConnection session) {
    Outcome outcome = session.call("RENAME", oldName(), newName()).outcome();
    if (outcome != Outcome.REFUSED) {
      attempts = outcome;
    }
    transitionTo(State.READ);
    return outcome;
  }

  private Result read(ChaosConnection session) {
    Result result =
        session.transaction(List.of(List.of("GET", oldName()), List.of("GET", newName())));
    if (result.isConfirmed()) {
      List<Reply> values = result.reply().items();
      boolean hasNewName = values.getLast().is(TOKEN);
      Optional<Violation> violation =
          Invariants.rename(
              oldName(), newName(), attempts, values.getFirst().is(TOKEN), hasNewName);
      if (violation.isPresent()) {
        findings.add(violation.get());
        advance(2, State.CREATE);
      } else if (hasNewName) {
        advance(1, State.RENAME);
      } else {
        transitionTo(State.RENAME);
      }
    }
    return result;
  }

  private void advance(int generations, State next) {
    generation += generations;
    attempts = Outcome.REFUSED;
    transitionTo(next);
  }

  private String oldName() {
    return placement.key(TOKEN, generation);
  }

  private String newName() {
    return placement.key(TOKEN, generation + 1);
  }

  private void transitionTo(State next) {
    state = state.transitionTo(next);
  }
}
