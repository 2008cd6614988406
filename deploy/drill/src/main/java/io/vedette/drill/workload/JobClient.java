package io.vedette.drill.workload;

import io.vedette.client.Reply;
import io.vedette.drill.check.Outcome;
import io.vedette.drill.workload.ChaosConnection.Result;
import java.util.List;
import java.util.Optional;
import java.util.Random;

/** Moves jobs between lists on different shards. A {@link SnapshotClient} checks the lists. */
record JobClient(ChaosKeys placement, List<String> keys, Random random) implements ChaosClient {
  private static final String BLOCK_SECONDS = "0.1";

  @Override
  public ChaosWorkload workload() {
    return ChaosWorkload.JOB_MOVE;
  }

  @Override
  public Optional<Outcome> step(ChaosConnection session) {
    List<String> pair = placement.pair(keys, random);
    String from = pair.getFirst();
    String to = pair.getLast();
    Result result =
        random.nextBoolean()
            ? session.call("LMOVE", from, to, "RIGHT", "LEFT")
            : session.call("BLMOVE", from, to, "RIGHT", "LEFT", BLOCK_SECONDS);
    return result.reply() instanceof Reply.Nil ? Optional.empty() : Optional.of(result.outcome());
  }
}
