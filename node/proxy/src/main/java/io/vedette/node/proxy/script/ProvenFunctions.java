package io.vedette.node.proxy.script;

import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.store.keyspace.layout.HashedBytes;
import io.vedette.store.script.FunctionReport;
import io.vedette.store.script.ScriptAccess;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Holds the functions that are proven in the latest {@link FunctionReport} of every connection to a
 * master. A call can therefore move to any of these connections. Confined to one event loop.
 */
public final class ProvenFunctions {
  /** The number of connections by the text of their report. Usually all have the same. */
  private final Map<String, Integer> reports = new HashMap<>();

  private Map<HashedBytes, FunctionProof> proofs = Map.of();
  private long revocationCount;

  /** Returns the proof for an FCALL; null if there is none. */
  public FunctionProof proofOf(CommandBatch batch, int command) {
    return proofs.get(
        new HashedBytes(batch.bytes(), batch.offset(command, 1), batch.length(command, 1)));
  }

  public long revocationCount() {
    return revocationCount;
  }

  /** Replaces a connection's report, which is null while it has no socket. */
  public void replaceReport(String before, String after) {
    boolean isNew = after != null && reports.merge(after, 1, Integer::sum) == 1;
    boolean isGone =
        before != null
            && reports.compute(before, (_, count) -> count == 1 ? null : count - 1) == null;
    // Without connections the proofs can stay, because the next handshake checks them.
    if ((isNew || isGone) && !reports.isEmpty()) {
      update(reports.keySet().stream().map(FunctionReport::parse).toList());
    }
  }

  private void update(List<FunctionReport> all) {
    Map<HashedBytes, FunctionProof> updated = new HashMap<>();
    for (String function : all.getFirst().functions().keySet()) {
      ScriptAccess access =
          all.stream()
              .map(report -> report.accessOf(function))
              .reduce(ScriptAccess.DECLARED_KEYS, ScriptAccess::union);
      if (access != ScriptAccess.ANY) {
        HashedBytes name = new HashedBytes(RespArrayBuilder.bytes(function));
        FunctionProof known = proofs.get(name);
        updated.put(
            name, known != null && known.access() == access ? known : new FunctionProof(access));
      }
    }
    proofs.forEach((name, proof) -> {
      if (updated.get(name) != proof) {
        proof.revoke();
        revocationCount++;
      }
    });
    proofs = updated;
  }
}
