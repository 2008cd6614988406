package io.vedette.node.subsystem.replication.replica;

import io.vedette.node.log.ReplicationHistory;
import io.vedette.node.subsystem.replication.common.HandshakeSettings;
import io.vedette.node.subsystem.replication.common.PsyncDecision;
import io.vedette.protocol.psync.MasterEpoch;
import io.vedette.protocol.psync.PayloadHeader;
import io.vedette.protocol.psync.PsyncReply;
import io.vedette.protocol.psync.Replconf;
import io.vedette.protocol.resp.CommandText;
import io.vedette.protocol.resp.ErrorCode;
import io.vedette.protocol.resp.Refusal;
import io.vedette.runtime.state.ProtocolState;
import java.io.ByteArrayOutputStream;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * State machine for the replica's side of the replication handshake, from a new connection to the
 * start of the stream or snapshot.
 *
 * <pre>
 * PONG --reply--> DATABASE -> AUTH -> PORT -> HOST -> CAPABILITIES -> VERSION -> HISTORY
 *                                                            -> UPSTREAM -> EPOCH -> PSYNC
 *      (DATABASE, AUTH, HOST, VERSION, HISTORY and EPOCH only if there is a value to send)
 * PSYNC --CONTINUE--> DONE            PSYNC --FULLRESYNC--> PAYLOAD --length or mark--> DONE
 * any --error--> DONE with {@link Effect.Failed}
 * </pre>
 *
 * <p>All commands before PSYNC are pipelined after the first reply, so the handshake always takes
 * three round trips. A master with an older epoch is rejected before it can send data, and a
 * replica that has an epoch rejects a master that has none. Does no I/O: it consumes lines and
 * returns effects.
 */
public final class MasterHandshake {
  /** An action that the caller must perform. */
  public sealed interface Effect {
    /** Send these bytes to the master. */
    record Send(byte[] bytes) implements Effect {}

    /** Continue with a partial resync. {@code replicationId} is null if it has not changed. */
    record Continue(String replicationId) implements Effect {}

    /** The master will send a snapshot of this history, ending at this offset. */
    record ExpectSnapshot(String replicationId, long offsetBytes) implements Effect {}

    /** The snapshot begins with the next byte. */
    record Snapshot(PayloadHeader header) implements Effect {}

    /** The handshake failed: close the connection and retry later. */
    record Failed(String reason) implements Effect {}
  }

  private enum Step implements ProtocolState<Step> {
    PONG,
    DATABASE,
    AUTH,
    PORT,
    HOST,
    CAPABILITIES,
    VERSION,
    HISTORY,
    UPSTREAM,
    EPOCH,
    PSYNC,
    PAYLOAD,
    DONE;

    @Override
    public boolean canTransitionTo(Step next) {
      return next == DONE || next.compareTo(this) > 0;
    }
  }

  private static final List<Effect> NOTHING = List.of();

  private final HandshakeSettings settings;
  private final String replicationId;
  private final long nextByte;
  private final boolean takeOver;
  private Step step = Step.PONG;
  private List<String> upstream = List.of();
  private MasterEpoch masterEpoch = MasterEpoch.NONE;
  private long sharedBytes = ReplicationHistory.UNKNOWN;

  /**
   * @param replicationId the history to continue, or {@code PsyncDecision.NO_HISTORY}
   * @param nextByte the byte wanted next, counted from 1; -1 without a history
   * @param takeOver ask the other side, a replica of ours, to become the master
   */
  public MasterHandshake(
      HandshakeSettings settings, String replicationId, long nextByte, boolean takeOver) {
    this.settings = settings;
    this.replicationId = replicationId;
    this.nextByte = nextByte;
    this.takeOver = takeOver;
  }

  /** Returns a handshake that expects the reply to PSYNC, for a source that has asked nothing. */
  public static MasterHandshake afterPsync(
      MasterEpoch epoch, List<String> upstream, long sharedBytes) {
    MasterHandshake handshake = new MasterHandshake(null, PsyncDecision.NO_HISTORY, -1, false);
    handshake.masterEpoch = epoch;
    handshake.upstream = upstream;
    handshake.sharedBytes = sharedBytes;
    handshake.transitionTo(Step.PSYNC);
    return handshake;
  }

  /** Starts the handshake once the connection is open. */
  public Effect start() {
    return send("PING");
  }

  /** Returns the known run IDs of the master and of its upstream masters. */
  public List<String> upstream() {
    return upstream;
  }

  /**
   * Returns the offset up to which the master shares this copy's history, or {@link
   * ReplicationHistory#UNKNOWN}. A full resync loses the writes beyond it.
   */
  public long sharedBytes() {
    return sharedBytes;
  }

  /** Returns the epoch that the master has reported. */
  public MasterEpoch masterEpoch() {
    return masterEpoch;
  }

  /** Handles a line from the master, without its line terminator. */
  public List<Effect> onLine(String line) {
    if (line.isEmpty()) {
      // A master sends empty lines as keepalives while it prepares a snapshot.
      return NOTHING;
    }
    return switch (step) {
      case PONG -> onPong(line);
      case DATABASE ->
          line.startsWith("-")
              ? failed("Refusing this master: " + line)
              : next(stepAfterDatabase());
      case AUTH -> onAuth(line);
      case PORT -> next(settings.announcedHost().isEmpty() ? Step.CAPABILITIES : Step.HOST);
      case HOST -> next(Step.CAPABILITIES);
      case CAPABILITIES -> next(mayBeValkeyMaster() ? Step.VERSION : stepAfterVersion());
      case VERSION -> next(stepAfterVersion());
      case HISTORY -> onShared(line);
      case UPSTREAM -> onUpstream(line);
      case EPOCH -> onEpoch(line);
      case PSYNC -> onPsync(line);
      case PAYLOAD -> onPayload(line);
      case DONE -> failed("Unexpected reply after the end of the handshake: " + line);
    };
  }

  private List<Effect> onPong(String line) {
    Refusal error = Refusal.parse(line.substring(Math.min(1, line.length())));
    boolean mayContinue =
        line.startsWith("+")
            || error.is(ErrorCode.NOAUTH)
            || error.is(ErrorCode.NOPERM)
            // Accept MISCONF: a master with a failed disk needs its replicas for a handover.
            || error.is(ErrorCode.MISCONF)
            || error.is(ErrorCode.ERR) && error.reason().startsWith("operation not permitted");
    if (!mayContinue) {
      return failed("Error reply to PING from master: " + line);
    }
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    settings.identification().forEach(out::writeBytes);
    String port = Integer.toString(settings.listeningPort());
    out.writeBytes(CommandText.of("REPLCONF", "listening-port", port));
    if (!settings.announcedHost().isEmpty()) {
      out.writeBytes(CommandText.of("REPLCONF", "ip-address", settings.announcedHost()));
    }
    out.writeBytes(capabilities());
    if (mayBeValkeyMaster()) {
      out.writeBytes(Replconf.valkeyVersion());
    }
    if (hasHistory()) {
      out.writeBytes(CommandText.of("REPLCONF", Replconf.HISTORY_OPTION, settings.historyPath()));
    }
    out.writeBytes(CommandText.of("REPLCONF", Replconf.COPY_OPTION, settings.runId()));
    if (settings.knownEpoch() > 0) {
      String epoch = Long.toString(settings.knownEpoch());
      out.writeBytes(CommandText.of("REPLCONF", Replconf.EPOCH_OPTION, epoch));
    }
    transitionTo(settings.database().isRequired() ? Step.DATABASE : stepAfterDatabase());
    return List.of(new Effect.Send(out.toByteArray()));
  }

  private byte[] capabilities() {
    List<String> words = new ArrayList<>(List.of("REPLCONF", "capa", "eof", "capa", "psync2"));
    if (settings.slots().isPresent()) {
      words.addAll(List.of(Replconf.SLOTS_OPTION, settings.slots().get().value()));
    } else {
      words.addAll(List.of("capa", Replconf.ACK_EACH_CAPABILITY, "capa", Replconf.TRANSACTIONS));
      if (!settings.node().isEmpty()) {
        words.addAll(List.of("capa", Replconf.nodeCapability(settings.node())));
      }
    }
    return CommandText.of(words.toArray(String[]::new));
  }

  private List<Effect> onAuth(String line) {
    return line.startsWith("-") ? failed("Unable to AUTH to MASTER: " + line) : next(Step.PORT);
  }

  /** Whether the master may be Valkey. A copy that has an epoch follows only Vedette masters. */
  private boolean mayBeValkeyMaster() {
    return settings.knownEpoch() == 0;
  }

  private Step stepAfterDatabase() {
    return settings.password().isEmpty() ? Step.PORT : Step.AUTH;
  }

  private Step stepAfterVersion() {
    return hasHistory() ? Step.HISTORY : Step.UPSTREAM;
  }

  private boolean hasHistory() {
    return !settings.historyPath().isEmpty();
  }

  private List<Effect> onShared(String line) {
    String offset =
        line.startsWith(Replconf.SHARED_REPLY)
            ? line.substring(Replconf.SHARED_REPLY.length())
            : "";
    sharedBytes = offset.matches("\\d{1,18}") ? Long.parseLong(offset) : ReplicationHistory.UNKNOWN;
    return next(Step.UPSTREAM);
  }

  private List<Effect> onUpstream(String line) {
    if (line.startsWith(Replconf.UPSTREAM_REPLY)) {
      upstream = List.of(line.substring(Replconf.UPSTREAM_REPLY.length()).split(" "));
      // Skip the loop check during FAILOVER, whose target is still this copy's replica.
      if (!takeOver && upstream.contains(settings.runId())) {
        return failed(
            "Replication loop: the master replicates, directly or indirectly, from this copy");
      }
    }
    return settings.knownEpoch() > 0 ? next(Step.EPOCH) : sendPsync();
  }

  private List<Effect> onEpoch(String line) {
    if (!line.startsWith(MasterEpoch.PREFIX)) {
      return failed("The master does not support epochs: " + line);
    }
    Optional<MasterEpoch> reportedEpoch = MasterEpoch.parse(line);
    if (reportedEpoch.isEmpty()) {
      return failed("Invalid epoch from the master: " + line);
    }
    masterEpoch = reportedEpoch.get();
    long epoch = masterEpoch.epoch();
    if (epoch < settings.knownEpoch()) {
      return failed(
          "The master's epoch "
              + epoch
              + " is older than this copy's epoch "
              + settings.knownEpoch());
    }
    return sendPsync();
  }

  private List<Effect> sendPsync() {
    transitionTo(Step.PSYNC);
    String offset = Long.toString(nextByte);
    return List.of(
        takeOver
            ? send("PSYNC", replicationId, offset, "FAILOVER")
            : send("PSYNC", replicationId, offset));
  }

  private List<Effect> onPsync(String line) {
    return switch (PsyncReply.parse(line)) {
      case PsyncReply.Continue c -> {
        transitionTo(Step.DONE);
        yield List.of(new Effect.Continue(c.replicationId()));
      }
      case PsyncReply.FullResync f -> {
        transitionTo(Step.PAYLOAD);
        yield List.of(new Effect.ExpectSnapshot(f.replicationId(), f.offsetBytes()));
      }
      case PsyncReply.NotNow n -> failed("Master is currently unable to PSYNC: " + n.reason());
      case PsyncReply.NotSupported n -> failed("Master does not support PSYNC: " + n.reason());
      case PsyncReply.Malformed m -> failed(m.reason());
    };
  }

  private List<Effect> onPayload(String line) {
    PayloadHeader header = PayloadHeader.parse(line);
    if (header instanceof PayloadHeader.Malformed malformed) {
      return failed(malformed.reason());
    }
    transitionTo(Step.DONE);
    return List.of(new Effect.Snapshot(header));
  }

  /** Ignores REPLCONF errors, because older masters reject options that they do not know. */
  private List<Effect> next(Step following) {
    transitionTo(following);
    return NOTHING;
  }

  private List<Effect> failed(String reason) {
    transitionTo(Step.DONE);
    return List.of(new Effect.Failed(reason));
  }

  /** Encodes one byte per char, which is how the configuration stores passwords. */
  private static Effect send(String... words) {
    return new Effect.Send(CommandText.of(words));
  }

  private void transitionTo(Step next) {
    step = step.transitionTo(next);
  }
}
