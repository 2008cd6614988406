package io.vedette.node.proxy.blocking;

import io.vedette.node.proxy.blocking.MultiShardRead.End;
import io.vedette.node.proxy.blocking.MultiShardRead.Part;
import io.vedette.node.proxy.client.ProxyCore;
import io.vedette.node.proxy.client.ProxySession;
import io.vedette.node.proxy.upstream.UpstreamConnection;
import io.vedette.node.proxy.upstream.codec.ReplyBytes;
import io.vedette.node.proxy.upstream.codec.ShardError;
import io.vedette.node.proxy.upstream.queue.PendingCommand;
import io.vedette.node.proxy.upstream.queue.PendingCommand.Kind;
import io.vedette.node.proxy.upstream.queue.WaitLocation;
import io.vedette.node.proxy.upstream.wait.UpstreamWaits;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.store.command.ClientUnblocker;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Sends the shard requests and the client's reply for one {@link MultiShardRead}. */
final class ReadRequester extends VirtualClient implements MultiShardRead.World {
  private final StreamRead command;
  private final boolean isGroupRead;
  private final MultiShardRead read = new MultiShardRead(this);

  /** The unanswered per-shard reads, by wait ID. */
  private final Map<Long, Part> asked = new HashMap<>();

  /**
   * Where each per-shard read last blocked, by wait ID. A blocked read moves when its slot
   * migrates.
   */
  private final Map<Long, WaitLocation> locations = new HashMap<>();

  /**
   * @param isGroupRead whether this is XREADGROUP, which marks entries as delivered
   */
  ReadRequester(
      ProxyCore core,
      ProxySession session,
      PendingCommand place,
      StreamRead command,
      boolean isGroupRead) {
    super(core, session, place);
    this.command = command;
    this.isGroupRead = isGroupRead;
  }

  void begin() {
    session.mayWaitAt(this);
    read.begin(command.options().streams(), command.options().timeoutMs());
  }

  @Override
  public int shardOf(int stream) {
    return shardOf(command.key(stream));
  }

  @Override
  public Runnable read(int shard, int[] streams, Part of) {
    UpstreamConnection upstream = upstream(shard);
    long id = core.nextWaitId();
    asked.put(id, of);
    PendingCommand part = part(isGroupRead ? Kind.BLOCKING : Kind.BLOCKING_READ);
    part.setWaitId(id);
    part.request().setLeadingReplies(1);
    part.replyTo((_, bytes, from, to) -> onReply(id, bytes, from, to));
    ReplyBuffer request = core.request();
    request.raw(UpstreamWaits.request(ProxyCommands.BLOCK, id));
    command.write(request, streams);
    part.submit(upstream, session.preface(), request.bytes(), 0, request.size());
    return () -> locations.getOrDefault(id, upstream).interruptWait(id, false);
  }

  private void onReply(long id, byte[] bytes, int from, int to) {
    Part of = asked.remove(id);
    locations.remove(id);
    if (ReplyBytes.isNullArray(bytes, from)) {
      of.onEmpty();
    } else if (bytes[from] != '-') {
      of.onEntries(Arrays.copyOfRange(bytes, from, to));
    } else if (ShardError.of(bytes, from, to).isRetryable(isGroupRead)) {
      of.markLost();
    } else {
      of.onError(Arrays.copyOfRange(bytes, from, to));
    }
  }

  @Override
  public boolean needsAllReplies() {
    return isGroupRead && !isClientGone();
  }

  @Override
  public void withdrawUnsent() {
    for (Part part : List.copyOf(asked.values())) {
      upstream(shardOf(part.streams[0])).withdrawUnsent(this);
    }
  }

  @Override
  public void onArgumentsPinned(PendingCommand wait, Map<Integer, String> pinned) {
    command.pin(asked.get(wait.waitId()).streams, pinned);
  }

  @Override
  public void onBlocked(PendingCommand wait, WaitLocation at) {
    locations.put(wait.waitId(), at);
    asked.get(wait.waitId()).markBlocked();
  }

  @Override
  public void end(End why, List<Part> parts) {
    markUnblocked();
    List<Part> full = parts.stream().filter(part -> part.entries != null).toList();
    if (!full.isEmpty()) {
      ReplyBuffer merged = command.merge(full, session.protocol());
      place.answer(merged.bytes(), 0, merged.size());
    } else if (!parts.isEmpty()) {
      place.answer(parts.getFirst().error);
    } else if (why == End.UNBLOCKED) {
      place.fail(ClientUnblocker.UNBLOCKED);
    } else {
      place.answer(ReplyBytes.nullArray(session.protocol()));
    }
  }

  @Override
  public void interruptWait(long id, boolean byError) {
    read.end(byError ? End.UNBLOCKED : End.TIMEOUT);
  }

  @Override
  public void onClientDisconnected() {
    read.end(End.CLIENT_GONE);
  }
}
