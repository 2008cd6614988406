package io.vedette.node.subsystem.script;

import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import io.vedette.store.script.FunctionReport;
import io.vedette.store.script.ScriptAccess;
import io.vedette.store.script.ScriptProof;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Function;

/**
 * Proves a master's functions and reports them to the proxies, which then pipeline their calls. A
 * call that may rely on a revoked proof is refused, so that its proxy orders it again. Confined to
 * the shard's thread.
 */
final class FunctionReporter {
  /** Further functions stay unproven, because every handshake carries the report. */
  private static final int MAX_REPORT_BYTES = 16 * 1024;

  private static final Refusal REVOKED =
      Refusal.of(ErrorCode.STALE_PROXY, "A function library has changed.");

  private final FunctionRegistry functions;
  private final ScriptRun run;
  private final Consumer<ReplyBuffer> subscribers;

  /** The functions that are already analyzed, so that a load analyzes only its own library. */
  private Map<FunctionLibrary.Function, ScriptAccess> analyzed = new IdentityHashMap<>();

  private FunctionReport report = FunctionReport.EMPTY;
  private String reportText = "";
  private long reportedVersion;
  private long revocationCount;
  private boolean hasSubscribers;

  FunctionReporter(FunctionRegistry functions, ScriptRun run, Consumer<ReplyBuffer> subscribers) {
    this.functions = functions;
    this.run = run;
    this.subscribers = subscribers;
  }

  /** Implements {@link ProxyCommands#FUNCTIONS}. */
  void subscribe(Execution x) {
    ProxySocket proxy = x.requireProxy();
    hasSubscribers = true;
    reportChanges();
    proxy.subscribeToFunctions(revocationCount);
    x.reply().bulk(reportText);
  }

  /** Refuses a call if the proxy may have sent it under a proof that no longer holds. */
  void checkCall(ProxySocket proxy, String function) {
    reportChanges();
    if (proxy.wantsFunctions()
        && proxy.knownRevocationCount() < revocationCount
        && report.accessOf(function) != ScriptAccess.DECLARED_KEYS) {
      proxy.onProofRevoked();
      throw new CommandError(REVOKED);
    }
  }

  void reportChanges() {
    if (!hasSubscribers || run.isRunning() || reportedVersion == functions.sourceVersion()) {
      return;
    }
    reportedVersion = functions.sourceVersion();
    FunctionReport updated = prove();
    if (!updated.equals(report)) {
      revocationCount += updated.revokes(report) ? 1 : 0;
      report = updated;
      reportText = updated.toText();
      ReplyBuffer frame = new ReplyBuffer();
      frame.pushFrame(2);
      frame.bulk(ProxyCommands.FUNCTIONS_PUSH);
      frame.bulk(reportText);
      subscribers.accept(frame);
    }
  }

  private FunctionReport prove() {
    Map<byte[], Function<String, ScriptAccess>> libraries = new IdentityHashMap<>();
    Map<FunctionLibrary.Function, ScriptAccess> earlier = analyzed;
    analyzed = new IdentityHashMap<>();
    Map<String, ScriptAccess> proven = new HashMap<>();
    int bytes = 0;
    for (FunctionLibrary.Function function : functions.sortedByName()) {
      bytes += function.name().length() + 2;
      if (bytes > MAX_REPORT_BYTES) {
        break;
      }
      ScriptAccess access = earlier.get(function);
      if (access == null) {
        access =
            libraries
                .computeIfAbsent(function.source(), ScriptProof::ofLibrary)
                .apply(function.name());
      }
      analyzed.put(function, access);
      if (access != ScriptAccess.ANY) {
        proven.put(function.name(), access);
      }
    }
    return new FunctionReport(proven);
  }
}
