package io.vedette.node.proxy.loan;

import io.vedette.node.proxy.client.CommandErrors;
import io.vedette.node.proxy.client.JointCommands;
import io.vedette.node.proxy.client.JointCommands.Elsewhere;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.lane.Asker;
import io.vedette.node.proxy.lane.KeptRequest;
import io.vedette.node.proxy.lane.Pending;
import io.vedette.node.proxy.lane.ReplyBytes;
import io.vedette.node.proxy.lane.ShardLane;
import io.vedette.node.proxy.lane.ShardState;
import io.vedette.node.proxy.loan.LoanParty.Answer;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.LackedKeys;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.store.keyspace.HashedBytes;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SequencedSet;
import java.util.TreeMap;

/**
 * A client's commands with keys of several shards, on their way. The last of the shards executes
 * them; the others lend it their keys, one after the other in the order in which all clients ask,
 * so that none waits for another in a circle.
 *
 * <pre>
 * LENDING --all have lent, and replicas know--> RUNNING --executed, and replicas know--> REPAYING
 * LENDING, RUNNING --surely not executed--> given back, and begun anew
 * RUNNING --a script needs more keys--> given back, and begun anew with these
 * RUNNING --nobody knows--> left to whoever the lenders tell, see {@link Settlement}
 * </pre>
 *
 * <p>Who only reads needs no replicas: he hears the reply when all lenders have said that the keys
 * were lent until then. Confined to one event loop.
 */
final class Borrowing {
  /** How often scripts may turn out to need more keys. */
  static final int MOST_FINDS = 100;

  /** How many keys that may be. */
  static final int MOST_FOUND = 10_000;

  /** From so many times on it seems that others change which keys these are. */
  private static final int OUTRUN_FINDS = 2;

  private static final long NEVER = Long.MAX_VALUE;

  private final ProxyCore core;
  private final Loans loans;
  private final ProxySession session;
  private final Pending place;
  private final JointCommands commands;
  private final Asker asker;
  private final List<byte[]> watched;

  /** Whether the client keeps what it reads. */
  private final boolean isKept;

  /** What the client sent behind them, which waits; null for nothing. */
  private final Runnable behind;

  /** Keys that scripts turned out to need beyond those that are named. */
  private final SequencedSet<HashedBytes> found = new LinkedHashSet<>();

  /** How often more of them were found. */
  private int finds;

  /** When the first try failed. To wait for one's turn is no failure, however many are ahead. */
  private long failingSinceMs = NEVER;

  /** Whether the last try lacked only keys that were known to be needed. */
  private boolean hasMissed;

  private String id;
  private List<Lender> lenders = List.of();
  private LoanParty borrower;

  /**
   * The connections so far. A try that comes right behind another one uses the same, so that each
   * shard has its keys again before it is asked for them.
   */
  private final Map<ShardState, LoanParty> parties = new HashMap<>();

  /** How many answers about replicas are missing. */
  private int unkept;

  private int repaying;
  private boolean isLent;
  private boolean isRunning;
  private byte[] reply;
  private List<byte[]> changes = List.of();

  Borrowing(
      ProxyCore core, Loans loans, ProxySession session, Pending place, JointCommands commands) {
    this.core = core;
    this.loans = loans;
    this.session = session;
    this.place = place;
    this.commands = commands;
    this.asker = new LoanAsker(session.protocol(), session.written());
    this.watched = commands.watched() == null ? List.of() : commands.watched().keys();
    this.behind = place.behind;
    this.isKept = core.trackers().keeps(session);
    commands.found().forEach(key -> found.add(new HashedBytes(key)));
  }

  String id() {
    return id;
  }

  // ---- the way forward

  /** Begins, or does so anew. */
  void begin() {
    if (!session.isNext(place.whole == null ? place : place.whole)) {
      loans.later(this);
      return;
    }
    if (!hasTurn()) {
      endParties();
      return;
    }
    id = loans.newId();
    unkept = 0;
    repaying = 0;
    isLent = false;
    isRunning = false;
    reply = null;
    TreeMap<Integer, Lender> shards = new TreeMap<>();
    for (byte[] key : keys()) {
      int shard = core.routing().shardOf(key, 0, key.length);
      List<byte[]> ofShard = shards.computeIfAbsent(shard, Lender::new).keys;
      if (ofShard.stream().noneMatch(known -> Arrays.equals(known, key))) {
        ofShard.add(key);
      }
    }
    int last = shards.isEmpty() ? 0 : shards.pollLastEntry().getKey();
    lenders = List.copyOf(shards.values());
    borrower = party(last);
    if (borrower == null) {
      again();
    } else {
      lend(0);
    }
  }

  private boolean hasTurn() {
    boolean isOutrun = finds >= OUTRUN_FINDS;
    boolean mayHaveRivals = commands.callsScripts() && (isOutrun || loans.rivals().areAny());
    return !mayHaveRivals || loans.rivals().admit(subject(), this, isOutrun);
  }

  private void leaveRivals() {
    if (commands.callsScripts() && loans.rivals().areAny()) {
      loans.rivals().leave(subject(), this);
    }
  }

  /** What rivals are known by: the first key that they name, or that they name none. */
  private HashedBytes subject() {
    List<byte[]> named = core.keysOf(requests());
    return new HashedBytes(named.isEmpty() ? new byte[0] : named.getFirst());
  }

  /** What is watched is borrowed, too: so it stays as it is until the end. */
  private List<byte[]> keys() {
    List<byte[]> keys = new ArrayList<>(watched);
    keys.addAll(core.keysOf(requests()));
    found.forEach(key -> keys.add(key.bytes()));
    return keys;
  }

  private CommandBatch requests() {
    byte[] requests = commands.requests();
    return KeptRequest.parse(requests, 0, requests.length, -1);
  }

  private LoanParty party(int shard) {
    return parties.computeIfAbsent(core.shard(shard), of -> connect(of, databaseAt(shard)));
  }

  private LoanParty connect(ShardState of, int database) {
    ShardLane own = commands.watched() == null ? null : commands.watched().to(of);
    return own == null
        ? LoanParty.with(core, asker, of, session.policyAt(of), database)
        : LoanParty.over(core, asker, own, database);
  }

  /** Keys come from the client's database, but for one that is said to be in another. */
  private int databaseAt(int shard) {
    Elsewhere elsewhere = commands.elsewhere();
    boolean isThere =
        elsewhere != null
            && core.routing().shardOf(elsewhere.key(), 0, elsewhere.key().length) == shard;
    return isThere ? elsewhere.database() : place.db;
  }

  private void lend(int next) {
    if (next == lenders.size()) {
      isLent = true;
      runIfKept();
      return;
    }
    Lender lender = lenders.get(next);
    lender.party = party(lender.shard);
    if (lender.party == null) {
      again();
      return;
    }
    ask(
        lender.party,
        LoanRequests.lend(id, borrower.shard(), commands.writes(), lender.keys),
        (answer, bytes, from, to) -> {
          if (answer == Answer.REPLY && bytes[from] == '*') {
            lender.values = LoanRequests.words(bytes, from, to);
            lend(next + 1);
          } else {
            notExecuted(answer, bytes, from, to);
          }
        });
  }

  /**
   * Asks for the next step, and whether it will last. What comes of a former try is passed over.
   */
  private void ask(LoanParty party, byte[] request, LoanParty.Listener listener) {
    String asked = id;
    party.ask(
        commands.writes(),
        request,
        (answer, bytes, from, to) -> {
          if (asked.equals(id)) {
            listener.onReply(answer, bytes, from, to);
          }
        });
    if (commands.writes() && !lenders.isEmpty()) {
      keep(party);
    }
  }

  private void keep(LoanParty party) {
    String asked = id;
    unkept++;
    party.keep(
        isKept -> {
          if (asked.equals(id)) {
            onKept(isKept);
          }
        });
  }

  private void onKept(boolean isKept) {
    if (isKept) {
      unkept--;
      runIfKept();
      answerIfKept();
    } else {
      notKept();
    }
  }

  private void runIfKept() {
    if (!isLent || isRunning || unkept > 0) {
      return;
    }
    isRunning = true;
    List<byte[]> values = new ArrayList<>();
    lenders.forEach(lender -> values.addAll(lender.values));
    ask(
        borrower,
        LoanRequests.run(id, commands, values),
        (answer, bytes, from, to) -> {
          if (answer == Answer.REPLY && bytes[from] == '*') {
            executed(bytes, from);
          } else if (answer == Answer.LACKING) {
            lacks(LackedKeys.in(bytes, from, to));
          } else if (answer == Answer.UNKNOWN) {
            leave(Arrays.copyOfRange(bytes, from, to));
          } else {
            notExecuted(answer, bytes, from, to);
          }
        });
  }

  /** Scripts need more keys than they declare: nothing was executed, and is with these. */
  private void lacks(List<byte[]> keys) {
    core.roamingScripts().seen(requests(), true);
    int before = found.size();
    keys.forEach(key -> found.add(new HashedBytes(key)));
    boolean hadMissed = hasMissed;
    hasMissed = found.size() == before;
    if (commands.watched() != null) {
      session.lacks(found.stream().map(HashedBytes::bytes).toList());
      again();
    } else if (hasMissed && hadMissed) {
      // Had they only been lent to others, the second try would have waited: slots are moving.
      hasMissed = false;
      again();
    } else if (!hasMissed && ++finds > MOST_FINDS || found.size() > MOST_FOUND) {
      giveBack();
      error("ERR " + ProxyCommands.FOREIGN_KEY);
    } else {
      giveBack();
      begin();
    }
  }

  /** The reply is an array of the commands' replies, and one of what the keys hold now. */
  private void executed(byte[] bytes, int from) {
    if (commands.callsScripts()) {
      core.roamingScripts().seen(requests(), !found.isEmpty());
    }
    int replies = ReplyBytes.afterLine(bytes, from);
    int end = endOf(bytes, replies);
    int start = commands.isTransaction() ? replies : ReplyBytes.afterLine(bytes, replies);
    reply = Arrays.copyOfRange(bytes, start, end);
    changes = LoanRequests.words(bytes, end, endOf(bytes, end));
    if (commands.writes()) {
      answerIfKept();
    } else {
      repayRead();
    }
  }

  private static int endOf(byte[] bytes, int from) {
    try {
      return new ReplyScanner().scan(bytes, from, bytes.length);
    } catch (ProtocolException e) {
      throw new IllegalStateException("a reply that was complete", e);
    }
  }

  private void answerIfKept() {
    if (reply != null && unkept == 0 && commands.writes()) {
      byte[] kept = reply;
      repayWritten();
      answerExecuted(kept);
    }
  }

  /** Asks the lenders whether nobody could change what was read before all was read. */
  private void repayRead() {
    if (lenders.isEmpty()) {
      answerExecuted(reply);
      return;
    }
    repaying = lenders.size();
    byte[] request = LoanRequests.repay(id, changes);
    for (Lender lender : lenders) {
      lender.party.insist(
          request,
          (answer, bytes, from, _) ->
              readUntilThen(
                  answer == Answer.REPLY && bytes[from] == ':' && bytes[from + 1] == '1'));
    }
  }

  /**
   * Has the lenders' keys hold what they do now. Once all know for good what became of them, nobody
   * will ask.
   */
  private void repayWritten() {
    byte[] request = LoanRequests.repay(id, changes);
    byte[] forget = LoanRequests.forget(id);
    LoanParty decided = borrower;
    int[] missing = {changes.isEmpty() ? -1 : 2 * lenders.size()};
    Runnable known =
        () -> {
          if (--missing[0] == 0) {
            decided.tell(forget);
          }
        };
    for (Lender lender : lenders) {
      lender.party.insist(
          request,
          (answer, _, _, _) -> {
            if (answer == Answer.REPLY) {
              known.run();
            }
          });
      if (!changes.isEmpty()) {
        lender.party.keep(
            isKept -> {
              if (isKept) {
                known.run();
              }
            });
      }
    }
  }

  private void readUntilThen(boolean wasLent) {
    if (!wasLent) {
      reply = null;
    }
    if (--repaying == 0) {
      if (reply != null) {
        answerExecuted(reply);
      } else {
        lenders = List.of();
        again();
      }
    }
  }

  // ---- other ends

  private void notExecuted(Answer answer, byte[] bytes, int from, int to) {
    if (answer == Answer.REPLY) {
      giveBack();
      answer(Arrays.copyOfRange(bytes, from, to));
      end();
    } else if (answer == Answer.NOT_UNDERSTOOD) {
      giveBack();
      error(CommandErrors.CROSS_SLOT);
    } else {
      again();
    }
  }

  /** Everything is as it was, and may be tried again unless that has taken too long. */
  private void again() {
    giveBack();
    if (commands.watched() != null) {
      // Whether what is watched has changed, nobody can say any more.
      answer(core.nullArray(asker.protocol()));
      end();
      return;
    }
    long timeoutMs = core.parking().timeoutMs();
    failingSinceMs = Math.min(failingSinceMs, core.nowMs());
    if (core.nowMs() - failingSinceMs < timeoutMs) {
      endParties();
      leaveRivals();
      loans.later(this);
    } else {
      error(
          ProxyCommands.AGAIN
              + " The keys of this command could not be had together for "
              + timeoutMs
              + " ms: it was not executed.");
    }
  }

  /** Keys that were lent are given back as they were. */
  private void giveBack() {
    for (Lender lender : lenders) {
      if (lender.party != null) {
        lender.party.insist(LoanRequests.repay(id, List.of()), (_, _, _, _) -> {});
      }
    }
    id = loans.newId();
  }

  /** Replicas do not have what the rest relies on. */
  private void notKept() {
    if (isRunning) {
      leave(
          ("-UNKNOWN The replicas of "
                  + borrower.shard()
                  + " could not confirm this command: it may or may not have been executed.\r\n")
              .getBytes(StandardCharsets.UTF_8));
    } else {
      again();
    }
  }

  /** Nobody knows whether it was executed. Whoever is told by the lenders finds out. */
  private void leave(byte[] error) {
    answer(error);
    end();
  }

  private void error(String error) {
    core.fail(place, error);
    end();
  }

  /** No shard will tell the client when what it has read in this way changes: it keeps nothing. */
  private void answerExecuted(byte[] with) {
    List<byte[]> read = isKept ? keys() : List.of();
    answer(with);
    if (isKept) {
      core.trackers().drop(session, read);
    }
    end();
  }

  private void answer(byte[] with) {
    core.answer(place, with);
  }

  private void endParties() {
    parties.values().forEach(LoanParty::end);
    parties.clear();
  }

  private void end() {
    endParties();
    id = "";
    leaveRivals();
    loans.ended(this);
    if (behind != null) {
      behind.run();
    }
  }
}
