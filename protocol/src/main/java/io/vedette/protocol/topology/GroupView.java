package io.vedette.protocol.topology;

import io.vedette.protocol.health.Problem;
import io.vedette.runtime.json.Document;
import java.util.List;

/**
 * The voting sentinels, as one sentinel reports them.
 *
 * @param voters empty if no sentinel responds; their names are empty until a topology records them
 * @param hasMajority whether a majority of the voters is running
 * @param findings these affect readiness, unlike the warnings
 * @param warnings configuration files that disagree with the agreed settings
 */
public record GroupView(
    List<SentinelGroup.Member> voters,
    boolean hasMajority,
    List<Problem> findings,
    List<String> warnings)
    implements Document {
  /** Returns one sentence per finding. */
  public List<String> problems() {
    return Problem.sentences(findings);
  }

  public boolean contains(String nameOrAddress) {
    return voters.stream()
        .anyMatch(
            it -> it.name().equals(nameOrAddress) || it.control().toString().equals(nameOrAddress));
  }
}
