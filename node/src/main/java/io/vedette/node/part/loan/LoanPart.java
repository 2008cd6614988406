package io.vedette.node.part.loan;

import io.vedette.node.engine.Copy;
import io.vedette.node.engine.LentKeys;
import io.vedette.node.engine.Part;
import io.vedette.node.engine.Subsystem;
import io.vedette.node.engine.WriteStream;
import io.vedette.node.figures.Figures;
import io.vedette.node.figures.InfoSection;
import io.vedette.node.part.control.Membership;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.slot.Slots;
import io.vedette.protocol.topology.SlotSet;
import io.vedette.store.command.Session;
import io.vedette.store.loan.Loan;
import io.vedette.store.loan.LoanBook;
import io.vedette.store.loan.Outcome;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Keys that shards lend each other, so that a command, transaction or script may need keys of
 * several. A loan lasts for about two round trips of a proxy; of one that is not heard of for
 * longer any proxy is told, which finds out what has become of the keys.
 */
public final class LoanPart implements Part {
  /** Its numbers in Prometheus. */
  private static final String METRICS =
      """
      lent_keys_loans vedette_loans 1 Loans of keys to other shards that are not over
      lent_keys_orphans vedette_loan_orphans_total 1 Of them those that a proxy had to be told of
      """;

  public static final Subsystem SUBSYSTEM = new Subsystem(List.of(), METRICS, LoanPart::new);

  /** How long a loan may last before others look after it. */
  static final long ORPHANED_MS = 250;

  /** How often proxies are told of it again. */
  private static final long REPEAT_MS = 500;

  /** How long slots that change hands are kept from being lent, unless that is asked again. */
  private static final long RESERVED_MS = 500;

  /** Lenders ask within seconds, or as soon as they have a master again. */
  private static final long OUTCOME_MS = 24 * 60 * 60 * 1000L;

  private final Copy copy;
  private final LoanBook book;
  private final WriteStream stream;
  private final LentKeys lent;
  private final LoanCommands commands;
  private final Map<String, Long> nextWordMs = new HashMap<>();
  private long reservedUntilMs;
  private long orphans;

  private LoanPart(Copy copy) {
    this.copy = copy;
    this.book = copy.keyspace().loans();
    this.stream = copy.the(WriteStream.class);
    this.lent = new LentKeys(copy);
    copy.offer(LentKeys.class, lent);
    this.commands = new LoanCommands(copy, lent);
    commands.register(copy.commands());
    copy.clients().onLeave(commands::left);
  }

  @Override
  public void tell(InfoSection section, Figures out) {
    if (section == InfoSection.CLUSTER) {
      out.count("lent_keys_loans", book.loans().size()).count("lent_keys_orphans", orphans);
    }
  }

  /**
   * Whether none of these slots' keys are lent, so that they may change hands. From now on none
   * are, for a moment.
   */
  public boolean areHere(SlotSet slots) {
    reservedUntilMs = copy.clock().monotonicMs() + RESERVED_MS;
    commands.reserve(slots);
    return book.loans().stream()
        .flatMap(loan -> loan.keys().stream())
        .noneMatch(key -> slots.contains(Slots.slotOf(key, 0, key.length)));
  }

  @Override
  public void tick() {
    lent.tick();
    long nowMs = copy.clock().monotonicMs();
    if (reservedUntilMs > 0 && nowMs >= reservedUntilMs) {
      reservedUntilMs = 0;
      commands.reserve(SlotSet.NONE);
    }
    if (book.loans().isEmpty() && book.outcomes().isEmpty()) {
      nextWordMs.clear();
      return;
    }
    if (stream.isMaster()) {
      nextWordMs.keySet().retainAll(book.loans().stream().map(Loan::id).toList());
      List.copyOf(book.loans()).stream()
          .filter(Loan::isForWrites)
          .forEach(loan -> lookAfter(loan, nowMs));
      long oldestMs = copy.clock().wallMs() - OUTCOME_MS;
      List.copyOf(book.outcomes()).stream()
          .filter(outcome -> outcome.sinceMs() < oldestMs)
          .map(Outcome::id)
          .forEach(id -> commands.forget(0, id));
    }
  }

  /** Tells a proxy of a loan that nobody ends. */
  static ReplyBuffer notice(Loan loan, String lender) {
    ReplyBuffer frame = new ReplyBuffer();
    frame.pushFrame(4);
    frame.bulk(ProxyCommands.LOAN_PUSH);
    frame.bulk(loan.id());
    frame.bulk(lender);
    frame.bulk(loan.borrower());
    return frame;
  }

  private void lookAfter(Loan loan, long nowMs) {
    Long due = nextWordMs.putIfAbsent(loan.id(), nowMs + ORPHANED_MS);
    if (due == null || nowMs < due) {
      return;
    }
    nextWordMs.put(loan.id(), nowMs + REPEAT_MS);
    orphans++;
    ReplyBuffer frame = notice(loan, copy.the(Membership.class).shard());
    for (Session session : copy.clients().sessions()) {
      if (session.proxy() != null && session.proxy().isToldOfPolicies()) {
        session.socket().send(frame.bytes(), 0, frame.size());
      }
    }
  }
}
