package io.vedette.node.proxy.transaction;

import io.vedette.node.proxy.client.CrossShardCommands;
import io.vedette.node.proxy.client.CrossShardState;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.client.SlotRouting;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.ReplyCollector;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.ReplyScanner;
import io.vedette.protocol.resp.RespArrayBuilder;
import io.vedette.protocol.topology.SiteRole;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The cross-shard commands that a client has pipelined, and the plain commands between them. They
 * run as one transaction, so they share its round trips and its commit, and take effect in their
 * order.
 */
public final class TransactionGroup implements CrossShardState.Group {
  public static final int MAX_MEMBERS = 256;
  public static final int MAX_BYTES = 64 * 1024;
  private static final long MIN_OUTAGE_MS = 500;

  /** A shard that lacks a majority refuses transactions, but may serve the commands one by one. */
  private static final long MAX_OPTIONAL_RETRY_MS = 250;

  /**
   * The errors of a transaction that had no effect, and that may concern only some of its commands.
   */
  private static final List<String> PARTIAL_REFUSALS =
      List.of("-OOM ", "-EXECABORT ", "-ERR This command would send more");

  private static final byte[] DISK_ERROR = ReplyBytes.ascii("-MISCONF ");

  /**
   * What a member needs in order to succeed: a shard or {@link SlotRouting#CROSS}, and the access.
   */
  private record Need(int shard, boolean writes) {}

  private record Member(PendingCommand place, CrossShardCommands commands, Need need) {}

  private final ProxyCore core;
  private final ProxySession session;
  private final List<Member> members = new ArrayList<>(1);
  private final List<Runnable> messages = new ArrayList<>(0);
  private int bytes;
  private boolean writes;

  /** Whether the transaction only saves round trips, and its commands can also run alone. */
  private final boolean isOptional;

  /** A request that publishes is not retried after a failover, so it takes no other members. */
  private boolean publishes;

  /** The errors of unavailable shards, so that members that run alone wait for each only once. */
  private final Map<Need, byte[]> outages = new HashMap<>();

  TransactionGroup(ProxyCore core, ProxySession session) {
    this.core = core;
    this.session = session;
    this.isOptional = session.run.isTransaction();
  }

  @Override
  public boolean tryAdd(CrossShardCommands commands) {
    // The messages of a script or transaction must not overtake those that wait for the group.
    boolean mayJoin =
        messages.isEmpty()
            && (members.isEmpty() || commands.writes() == writes || writes && isOptional);
    return mayJoin && tryAppend(commands, SlotRouting.CROSS);
  }

  @Override
  public boolean tryAddPlain(CrossShardCommands command, int shard) {
    // A write would make the locks of a read-only group exclusive and durable.
    return (members.isEmpty() || writes || !command.writes())
        && !isChangingSiteRole()
        && tryAppend(command, shard);
  }

  @Override
  public void addMessage(Runnable publish) {
    messages.add(publish);
  }

  /** Adds a read that already has its position in the reply order. */
  void adopt(PendingCommand place, CrossShardCommands read, int shard) {
    members.add(new Member(place, read, new Need(shard, false)));
  }

  /** In those roles, a cluster serves plain reads but no transactions. */
  private boolean isChangingSiteRole() {
    SiteRole role = core.routing().topology().site().role();
    return !role.ownsStreams() && role != SiteRole.STANDBY;
  }

  private boolean tryAppend(CrossShardCommands commands, int shard) {
    int length = commands.requests().length;
    if (commands.groupableCount() == 0
        || members.size() == MAX_MEMBERS
        || length > MAX_BYTES - bytes) {
      return false;
    }
    if (members.size() == 1) {
      publishes = members.getFirst().commands.publishes();
    }
    if (!members.isEmpty() && commands.publishes() != publishes) {
      return false;
    }
    bytes += length;
    writes |= commands.writes() || isOptional && session.run.writes();
    PendingCommand place = session.begin(commands.writes() ? Kind.WRITE : Kind.READ, length);
    place.timing().describeCrossShard(commands.requests(), commands.isTransaction());
    members.add(new Member(place, commands, new Need(shard, commands.writes())));
    return true;
  }

  @Override
  public void submit() {
    session.pauseUntilAnswered();
    if (members.size() == 1) {
      runAlone(0);
      return;
    }
    ReplyBuffer requests = new ReplyBuffer();
    members.forEach(member -> requests.raw(member.commands.requests()));
    boolean callsScripts = members.stream().anyMatch(member -> member.commands.callsScripts());
    CrossShardCommands all =
        new CrossShardCommands(
            requests.toByteArray(), true, writes, callsScripts, List.of(), null, 0);
    ForwardedTransaction transaction =
        new ForwardedTransaction(
            core, session, part(0, (_, reply, from, to) -> onReply(reply, from, to)), all);
    members.forEach(member -> transaction.describeTo(member.place));
    if (isOptional) {
      transaction.limitRetries(MAX_OPTIONAL_RETRY_MS);
    }
    transaction.start();
  }

  private PendingCommand part(int member, ReplyCollector collector) {
    PendingCommand place = members.get(member).place;
    PendingCommand part = core.pool().take(session, writes ? Kind.WRITE : Kind.READ);
    part.request().setDb(place.request().db());
    part.replyTo(collector);
    return part;
  }

  /** Runs the commands from this index on as separate transactions, one after another. */
  private void runAlone(int index) {
    if (index == members.size()) {
      sendMessages();
      return;
    }
    Member member = members.get(index);
    if (outages.get(member.need) instanceof byte[] error) {
      member.place.answer(error);
      runAlone(index + 1);
      return;
    }
    PendingCommand place = member.place;
    long startMs = core.nowMs();
    if (index + 1 < members.size() || !messages.isEmpty()) {
      place =
          part(
              index,
              (_, reply, from, to) -> {
                // An error that comes at once may concern only this member, and costs no time.
                if (ShardError.of(reply, from, to).isUnavailable()
                    && core.nowMs() - startMs >= MIN_OUTAGE_MS) {
                  outages.put(member.need, Arrays.copyOfRange(reply, from, to));
                }
                member.place.answer(reply, from, to);
                runAlone(index + 1);
              });
    }
    ForwardedTransaction transaction =
        new ForwardedTransaction(core, session, place, member.commands);
    transaction.describeTo(member.place);
    transaction.start();
  }

  private void onReply(byte[] reply, int from, int to) {
    if (reply[from] == '*') {
      distribute(Arrays.copyOfRange(reply, from, to));
      sendMessages();
      return;
    }
    String error = RespArrayBuilder.text(reply, from, to - from);
    if (PARTIAL_REFUSALS.stream().anyMatch(error::startsWith)) {
      runAlone(0);
    } else if (isOptional && isRefusal(reply, from, to)) {
      core.atomicity().pauseOptionalTransactions(core.nowMs());
      runAlone(0);
    } else if (hasPlainMembers() && isRefusal(reply, from, to)) {
      // A read must not fail because writes are refused, nor a command because of another's shard.
      runAlone(0);
    } else {
      members.forEach(member -> member.place.answer(RespArrayBuilder.bytes(error)));
      sendMessages();
    }
  }

  private void sendMessages() {
    messages.forEach(Runnable::run);
  }

  private boolean hasPlainMembers() {
    return members.stream().anyMatch(member -> member.need.shard != SlotRouting.CROSS);
  }

  private static boolean isRefusal(byte[] reply, int from, int to) {
    ShardError error = ShardError.of(reply, from, to);
    return error.isUnavailable()
        || error == ShardError.READONLY_SITE
        || ReplyBytes.startsWith(DISK_ERROR, reply, from, to);
  }

  private void distribute(byte[] replies) {
    ReplyScanner scanner = new ReplyScanner();
    int at = ReplyBytes.afterLine(replies, 0);
    ReplyBuffer out = new ReplyBuffer();
    for (Member member : members) {
      out.clear();
      if (member.commands.isTransaction()) {
        out.array(member.commands.groupableCount());
      }
      for (int i = 0; i < member.commands.groupableCount(); i++) {
        int end = endOfReply(scanner, replies, at);
        out.raw(replies, at, end - at);
        at = end;
      }
      member.place.answer(out.bytes(), 0, out.size());
    }
  }

  private static int endOfReply(ReplyScanner scanner, byte[] replies, int from) {
    try {
      return scanner.scan(replies, from, replies.length);
    } catch (ProtocolException e) {
      throw new IllegalStateException("a reply that was parsed as a whole has an invalid part", e);
    }
  }
}
