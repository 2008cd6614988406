package io.vedette.node.subsystem.replication;

import io.vedette.auth.login.ClientAddress;
import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.client.ConnectionOwner;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.master.ManualFailover;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Commands;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The commands of replication: REPLICAOF, PSYNC, REPLCONF, ROLE, FAILOVER. */
public final class ReplicationCommands {
  private final Replication replication;
  private final boolean managed;
  private final ShardCopyContext copy;

  private ReplicationCommands(Replication replication, boolean managed, ShardCopyContext copy) {
    this.replication = replication;
    this.managed = managed;
    this.copy = copy;
  }

  /**
   * Adds the commands.
   *
   * @param managed whether only sentinels may change the copy's role
   */
  public static void register(
      Commands commands, Replication replication, boolean managed, ShardCopyContext copy) {
    ReplicationCommands all = new ReplicationCommands(replication, managed, copy);
    commands.register("replicaof", all::replicaOf);
    commands.register("slaveof", all::replicaOf);
    commands.register("psync", all::psync);
    commands.register("sync", all::sync);
    commands.register("replconf", all::replconf);
    commands.register("role", x -> ReplicationInfo.role(replication, x.reply()));
    commands.register("failover", all::failover);
  }

  private void replicaOf(Execution x) {
    refuseIfManaged(x);
    if (x.is(1, "NO") && x.is(2, "ONE")) {
      replication.becomeMaster(0);
      x.reply().ok();
      return;
    }
    Endpoint endpoint = endpoint(x, 1);
    if (replication.master().filter(m -> m.endpoint().equals(endpoint)).isPresent()) {
      x.reply().simple("OK Already connected to specified master");
      return;
    }
    replication.follow(endpoint, 0, copy.clock().monotonicMs());
    x.reply().ok();
  }

  private void refuseIfManaged(Execution x) {
    if (managed) {
      throw new CommandError(
          "ERR "
              + x.spec().name().toUpperCase(java.util.Locale.ROOT)
              + " is not allowed: the sentinels manage the role of this copy");
    }
  }

  /** Parses an integer argument, with a custom error if it is invalid. */
  private static long integer(Execution x, int argument, String error) {
    try {
      return x.integer(argument);
    } catch (CommandError e) {
      throw new CommandError(error);
    }
  }

  private static Endpoint endpoint(Execution x, int hostArgument) {
    long port = integer(x, hostArgument + 1, "ERR Invalid master port");
    if (port < 0 || port > 65535) {
      throw new CommandError("ERR Invalid master port");
    }
    return new Endpoint(x.text(hostArgument), (int) port);
  }

  private void psync(Execution x) {
    requireConnection(x);
    String id = x.text(1);
    if (x.argumentCount() > 3) {
      if (!x.is(3, "FAILOVER")) {
        throw CommandError.SYNTAX;
      }
      if (!replication.isReplica()) {
        throw new CommandError("ERR PSYNC FAILOVER can't be sent to a master.");
      }
      if (!id.equals(replication.history().id())) {
        throw new CommandError("ERR PSYNC FAILOVER replid must match my replid.");
      }
      replication.becomeMaster(replication.epoch());
    }
    Session session = x.session();
    fail(
        replication
            .requests()
            .psync(
                session.id(),
                host(session),
                session.socket(),
                id,
                x.integer(2),
                copy.clock().monotonicMs()));
    handOver(session);
  }

  private void sync(Execution x) {
    requireConnection(x);
    Session session = x.session();
    fail(
        replication
            .requests()
            .sync(session.id(), host(session), session.socket(), copy.clock().monotonicMs()));
    handOver(session);
  }

  /** A command from an append-only file or a master's stream has no socket for a link to own. */
  private void requireConnection(Execution x) {
    if (copy.clients().of(x.session()) == null) {
      throw new CommandError("ERR SYNC and PSYNC require a client connection");
    }
  }

  /** Routes the events of a replica's socket to its link from now on. */
  private void handOver(Session session) {
    session.kind(ClientKind.REPLICA);
    ChildActorsAdapter.Child<ReplicaLinkMessage> link = replication.replicas().link(session.id());
    CommandSpec replconf = copy.commands().table().find("replconf");
    copy.clients()
        .of(session)
        .handOver(
            new ConnectionOwner() {
              @Override
              public void onInput(byte[] bytes) {
                // Update the last command and the idle time that CLIENT LIST shows.
                session.onCommandStart(replconf, copy.clock().wallMs());
                link.tell(new ReplicaLinkMessage.Received(bytes));
              }

              @Override
              public void onWritable() {
                link.tell(ReplicaLinkMessage.Writable.INSTANCE);
              }
            });
  }

  private void replconf(Execution x) {
    List<String> arguments = new ArrayList<>();
    for (int i = 1; i < x.argumentCount(); i++) {
      arguments.add(x.text(i));
    }
    Session session = x.session();
    Optional<String> line =
        replication
            .requests()
            .replconf(
                session.id(),
                host(session),
                session.socket(),
                arguments,
                copy.clock().monotonicMs());
    line.ifPresent(text -> {
      if (text.startsWith("-")) {
        throw new CommandError(text.substring(1));
      }
      x.reply().simple(text.substring(1));
    });
  }

  private void failover(Execution x) {
    refuseIfManaged(x);
    Optional<Endpoint> target = Optional.empty();
    boolean force = false;
    boolean abort = false;
    long timeoutMs = 0;
    for (int i = 1; i < x.argumentCount(); i++) {
      int left = x.argumentCount() - i - 1;
      if (x.is(i, "TIMEOUT") && left >= 1 && timeoutMs == 0) {
        timeoutMs = x.integer(++i);
        if (timeoutMs <= 0) {
          throw new CommandError("ERR FAILOVER timeout must be greater than 0");
        }
      } else if (x.is(i, "ABORT") && x.argumentCount() == 2) {
        abort = true;
      } else if (x.is(i, "TO") && left >= 2 && target.isEmpty()) {
        target = Optional.of(endpoint(x, i + 1));
        i += 2;
      } else if (x.is(i, "FORCE") && !force) {
        force = true;
      } else {
        throw CommandError.SYNTAX;
      }
    }
    boolean alone = replication.replicas().attached().isEmpty();
    if (force && !alone && (target.isEmpty() || timeoutMs == 0)) {
      throw new CommandError(
          "ERR FAILOVER with force option requires both a timeout and target HOST and IP.");
    }
    ManualFailover failover = replication.failover();
    fail(
        abort
            ? failover.abort()
            : failover.start(
                new ManualFailover.Request(target, force, timeoutMs), copy.clock().monotonicMs()));
    x.reply().ok();
  }

  private static void fail(Optional<Refusal> refusal) {
    if (refusal.isPresent()) {
      throw new CommandError(refusal.get());
    }
  }

  private static String host(Session session) {
    return ClientAddress.host(session.remoteAddress());
  }
}
