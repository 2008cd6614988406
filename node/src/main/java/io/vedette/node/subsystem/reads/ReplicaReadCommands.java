package io.vedette.node.subsystem.reads;

import io.vedette.node.engine.CopySettings;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.SubsystemDescriptor;
import io.vedette.node.engine.propagation.WriteStream;
import io.vedette.node.subsystem.confirm.ConfirmDirectives;
import io.vedette.node.subsystem.control.role.CopyRoleController;
import io.vedette.protocol.reads.ReadFrom;
import io.vedette.protocol.reads.ReadSettings;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.config.Directive;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.ProxySocket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;

/**
 * Implements the commands that a proxy needs to read from replicas. A master reports the settings
 * and its position; a replica serves reads once it has reached a position. See {@link
 * ProxyCommands#POSITION} and {@link ProxyCommands#AFTER}.
 */
public final class ReplicaReadCommands {
  private static final Directive<ReadFrom> DATABASE =
      Directive.choice("read-from", ReadFrom.MASTER);
  private static final Directive<Map<String, ReadFrom>> USERS =
      Directive.of("read-from-users", ReadSettings.USERS_TYPE, Map.of());
  private static final Directive<Long> MAX_STALENESS =
      Directive.number("read-max-staleness-ms", 0, 0, 3_600_000);

  public static final SubsystemDescriptor DESCRIPTOR =
      new SubsystemDescriptor(List.of(DATABASE, USERS, MAX_STALENESS));

  private final ShardCopyContext copy;
  private final CopyRoleController control;
  private final WriteStream stream;

  private ReplicaReadCommands(
      ShardCopyContext copy, CopyRoleController control, WriteStream stream) {
    this.copy = copy;
    this.control = control;
    this.stream = stream;
  }

  /** Adds the commands to a copy that sentinels control. */
  public static void register(
      ShardCopyContext copy, CopyRoleController control, WriteStream stream) {
    ReplicaReadCommands handlers = new ReplicaReadCommands(copy, control, stream);
    copy.commands()
        .register("vedette|readfrom", handlers::reportSettings)
        .register("vedette|position", handlers::reportPosition)
        .register("vedette|nowait", ReplicaReadCommands::refuseHeldReplies)
        .register("vedette|reader", handlers::acceptReader)
        .register("vedette|after", ReplicaReadCommands::requireOffset);
    copy.settings()
        .subscribe(
            List.of(
                DATABASE, USERS, MAX_STALENESS, ConfirmDirectives.READS, ConfirmDirectives.WRITES),
            handlers::pushSettings);
  }

  private void reportSettings(Execution x) {
    x.requireProxy().subscribeToReadSettings();
    x.reply().bulk(settings());
  }

  private void pushSettings() {
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(2);
    frame.bulk(ProxyCommands.READ_FROM_PUSH);
    frame.bulk(settings());
    copy.clients().sendToProxies(ProxySocket::wantsReadSettings, frame);
  }

  private byte[] settings() {
    CopySettings current = copy.settings();
    return new ReadSettings(
            current.get(DATABASE),
            current.get(USERS),
            current.get(MAX_STALENESS),
            current.get(ConfirmDirectives.READS),
            current.get(ConfirmDirectives.WRITES))
        .toText()
        .getBytes(StandardCharsets.ISO_8859_1);
  }

  private void reportPosition(Execution x) {
    // Without a lease, or during a handover, another master may already have later writes.
    if (control.refusal(copy.clock().leaseMs()) != null) {
      x.reply().nullArray();
      return;
    }
    x.reply().array(2);
    x.reply().integer(control.epoch());
    x.reply().integer(stream.writtenOffset());
  }

  private static void refuseHeldReplies(Execution x) {
    x.requireProxy().refuseHeldReplies();
    x.reply().ok();
  }

  private void acceptReader(Execution x) {
    ReplicaReadGate gate =
        new ReplicaReadGate(control, stream, copy.keyspace(), x.session(), x.integer(3));
    if (!x.text(2).equals(control.shardName()) || !gate.isInEpoch()) {
      throw new CommandError(ReplicaReadGate.OTHER_EPOCH);
    }
    ProxySocket proxy = new ProxySocket(x.session().name());
    proxy.setReadGate(gate);
    x.session().proxy(proxy);
    x.reply().integer(stream.offset());
  }

  private static void requireOffset(Execution x) {
    if (!(x.requireProxy().readGate() instanceof ReplicaReadGate gate)) {
      throw new CommandError("ERR VEDETTE AFTER requires VEDETTE READER");
    }
    x.reply().integer(gate.require(x.integer(2)));
  }
}
