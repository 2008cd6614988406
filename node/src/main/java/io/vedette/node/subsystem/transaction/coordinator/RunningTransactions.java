package io.vedette.node.subsystem.transaction.coordinator;

import io.vedette.node.engine.reply.WriteConfirmation;
import io.vedette.node.subsystem.transaction.common.OperationRunner;
import io.vedette.node.subsystem.transaction.common.ProxyResults;
import io.vedette.node.subsystem.transaction.common.TransactionContext;
import io.vedette.node.subsystem.transaction.coordinator.TransactionBatch.Member;
import io.vedette.node.subsystem.transaction.execution.ClientCall;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.CutEnded;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Received;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Start;
import io.vedette.node.subsystem.transaction.execution.TransactionEvent.Tick;
import io.vedette.node.subsystem.transaction.execution.TransactionSteps;
import io.vedette.node.subsystem.transaction.message.PeerMessage;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Acknowledged;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Inquire;
import io.vedette.node.subsystem.transaction.message.PeerMessage.Running;
import io.vedette.node.subsystem.transaction.message.TransactionErrors;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.Refusal;
import io.vedette.protocol.resp.TransactionRequest;
import io.vedette.store.command.CommandError;
import io.vedette.store.command.Execution;
import io.vedette.store.command.Session;
import java.io.ByteArrayOutputStream;
import java.util.ArrayDeque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The coordinator in two-phase commit: accepts cross-shard transactions from proxies and routes
 * events to each running {@link TransactionCoordinator}. Confined to the shard's thread.
 */
public final class RunningTransactions {
  private static final int WAIT_ID = 2;
  private static final int FIRST_CHUNK = 3;

  final TransactionContext context;
  final CommitDelivery delivery;
  final OperationRunner runner;
  private final ProxyResults results;
  private final WriteConfirmation confirmation;

  private final Map<String, TransactionCoordinator> running = new LinkedHashMap<>();

  /** The IDs of the attempts that hold all their locks and wait for the end of a backup cut. */
  private final ArrayDeque<String> blockedByCut = new ArrayDeque<>();

  /** The random part of transaction IDs, which makes them unique across shards and restarts. */
  private final String idPrefix;

  private final TransactionBatcher batcher;
  private long lastId;

  public RunningTransactions(
      TransactionContext context,
      CommitDelivery delivery,
      OperationRunner runner,
      ProxyResults results,
      WriteConfirmation confirmation) {
    this.context = context;
    this.delivery = delivery;
    this.runner = runner;
    this.results = results;
    this.confirmation = confirmation;
    this.idPrefix =
        Long.toUnsignedString(context.copy.random().nextLong(), Character.MAX_RADIX) + '.';
    this.batcher =
        new TransactionBatcher(context::post, context.peers::maxRoundTripMs, this::start);
    context.scripts.setKiller(
        isEval -> running.values().stream().anyMatch(transaction -> transaction.tryKill(isEval)));
  }

  /** Handles {@code VEDETTE TRANSACT}. */
  public void accept(Execution x) {
    x.requireProxy();
    x.requireUnlimitedUser();
    Session proxy = x.session();
    long waitId = x.integer(WAIT_ID);
    TransactionRequest request = decode(x);
    // Refuse in the command's reply, because the proxy might miss a push frame during a handover.
    Refusal refusal = context.refusal(false, false, null);
    if (refusal != null) {
      throw new CommandError(refusal);
    }
    if (context.topology().shard(context.shard()).filter(own -> !own.slots().isEmpty()).isEmpty()) {
      throw new CommandError(TransactionErrors.retry(context.shard() + " has no slots"));
    }
    TransactionSteps steps =
        new TransactionSteps(
            request.commands(),
            proxy,
            x.keyspace().databases(),
            context.copy.commands(),
            context.topology());

    ClientCall call =
        new ClientCall(
            proxy,
            waitId,
            proxy.numberedCommands() == null ? null : proxy.numberedCommands().defer(),
            proxy.db(),
            proxy.protocol(),
            steps.isWrite() ? confirmation.writePolicy(proxy) : confirmation.readPolicy(proxy),
            request);
    Member member = new Member(call, steps);
    if (!batcher.tryAdd(member)) {
      startAlone(member);
    }
    x.reply().simple(ProxyCommands.WAITING);
  }

  void startTogether(List<Member> members) {
    batcher.restart(members);
  }

  void startAlone(Member member) {
    start(List.of(member), () -> {});
  }

  private void start(List<Member> members, Runnable lockingEnded) {
    TransactionCoordinator transaction =
        new TransactionCoordinator(
            this, new TransactionBatch(context, results, members), lockingEnded);
    context.post(() -> transaction.on(new Start()));
  }

  private static TransactionRequest decode(Execution x) {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream(x.length(FIRST_CHUNK));
    for (int i = FIRST_CHUNK; i < x.argumentCount(); i++) {
      bytes.write(x.bytes(), x.offset(i), x.length(i));
    }
    try {
      return TransactionRequest.decode(bytes.toByteArray());
    } catch (IllegalArgumentException e) {
      throw new CommandError("ERR malformed transaction request");
    }
  }

  /** Registers an attempt and returns its id. */
  String register(TransactionCoordinator transaction) {
    String id = idPrefix + Long.toString(++lastId, Character.MAX_RADIX);
    running.put(id, transaction);
    return id;
  }

  /** Passes an event to an attempt, unless it has ended. */
  void deliver(String id, TransactionEvent event) {
    TransactionCoordinator transaction = running.get(id);
    if (transaction != null) {
      transaction.on(event);
    }
  }

  /** Like {@link #deliver}, in a later task. */
  void post(String id, TransactionEvent event) {
    context.post(() -> deliver(id, event));
  }

  void unregister(String id) {
    running.remove(id);
  }

  void awaitEndOfCut(String id) {
    blockedByCut.add(id);
  }

  public boolean mayResumeCommits() {
    return !blockedByCut.isEmpty() && !context.cuts.blocksCommits();
  }

  /** Resumes one transaction that waited for a backup cut. */
  public void resumeCommit() {
    deliver(blockedByCut.remove(), new CutEnded());
  }

  public String idPrefix() {
    return idPrefix;
  }

  public boolean isIdle() {
    return running.isEmpty();
  }

  /** Handles a participant's message. */
  public void on(String participant, PeerMessage message) {
    TransactionCoordinator transaction = running.get(message.id());
    if (message instanceof Acknowledged) {
      delivery.onAcknowledged(participant, message.id());
    }
    if (!(message instanceof Inquire)) {
      deliver(message.id(), new Received(participant, message));
    } else if (transaction != null) {
      context.send(participant, new Running(message.id()));
    } else if (!context.isStandbyMaster()) {
      delivery.onInquire(participant, message.id());
    }
  }

  public void tick() {
    broadcast(new Tick());
    batcher.tick();
  }

  /** Passes an event to every running transaction. */
  public void broadcast(TransactionEvent event) {
    List.copyOf(running.values()).forEach(transaction -> transaction.on(event));
  }
}
