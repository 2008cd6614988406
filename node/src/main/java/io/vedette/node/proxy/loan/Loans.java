package io.vedette.node.proxy.loan;

import io.vedette.node.proxy.client.AcrossShards;
import io.vedette.node.proxy.client.JointCommands;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.lane.Pending;
import io.vedette.node.proxy.lane.Pending.Kind;
import io.vedette.node.proxy.lane.ReplyBytes;
import io.vedette.node.proxy.lane.ShardLane;
import io.vedette.protocol.resp.ProxyCommands;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/** The commands with keys of several shards that one event loop has on their way. */
public final class Loans implements AcrossShards {
  /** Each needs a connection of its own to each of its shards; others wait for their turn. */
  static final int MOST_AT_ONCE = 64;

  private static final byte[] PUSH =
      (">4\r\n$4\r\n" + ProxyCommands.LOAN_PUSH + "\r\n").getBytes(StandardCharsets.US_ASCII);

  private final ProxyCore core;

  /** Its own name among those who give names to loans; null before the first. */
  private String name;

  private long count;
  private final Set<Borrowing> running = new HashSet<>();
  private final ArrayDeque<Borrowing> waiting = new ArrayDeque<>();
  private List<Borrowing> again = new ArrayList<>();
  private final Rivals rivals = new Rivals();
  private final Set<String> settling = new HashSet<>();

  public Loans(ProxyCore core) {
    this.core = core;
  }

  Rivals rivals() {
    return rivals;
  }

  String newId() {
    if (name == null) {
      name =
          Long.toHexString(core.wallMicros())
              + Integer.toHexString(core.randomBelow(Integer.MAX_VALUE));
    }
    return name + '-' + ++count;
  }

  @Override
  public boolean start(ProxySession session, JointCommands commands) {
    if (session.hasUnanswered()) {
      return false;
    }
    Kind kind = commands.writes() ? Kind.WRITE : Kind.READ;
    Pending place = session.begin(kind, commands.requests().length);
    session.waitForAnswers();
    run(session, place, commands);
    return true;
  }

  @Override
  public void run(ProxySession session, Pending part, JointCommands commands) {
    waiting.add(new Borrowing(core, this, session, part, commands));
    beginNext();
  }

  @Override
  public boolean goOn(Pending stray, JointCommands commands, ShardLane from) {
    boolean isWhole = stray.gather == null || stray.whole != null;
    if (!isWhole || !(stray.client instanceof ProxySession session)) {
      return false;
    }
    from.release(stray);
    run(session, stray, commands);
    return true;
  }

  private void beginNext() {
    while (running.size() < MOST_AT_ONCE && !waiting.isEmpty()) {
      Borrowing next = waiting.remove();
      running.add(next);
      next.begin();
    }
  }

  void ended(Borrowing over) {
    running.remove(over);
    beginNext();
  }

  /** It begins anew in a few milliseconds. */
  void later(Borrowing failed) {
    again.add(failed);
    core.scheduleTick();
  }

  @Override
  public boolean tick() {
    List<Borrowing> due = again;
    again = new ArrayList<>();
    due.forEach(Borrowing::begin);
    return !again.isEmpty();
  }

  @Override
  public boolean onPush(byte[] bytes, int from, int to) {
    if (!ReplyBytes.startsWith(PUSH, bytes, from, to)) {
      return false;
    }
    List<String> words =
        LoanRequests.words(bytes, from, to).stream()
            .map(word -> new String(word, StandardCharsets.ISO_8859_1))
            .toList();
    String id = words.get(1);
    boolean isKnown = running.stream().anyMatch(each -> id.equals(each.id()));
    if (!isKnown && settling.add(id)) {
      new Settlement(core, this, id, words.get(2), words.get(3)).begin();
    }
    return true;
  }

  void settled(String id) {
    settling.remove(id);
  }
}
