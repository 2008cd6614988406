package io.vedette.node.proxy.client;

import io.vedette.auth.acl.Account;
import io.vedette.control.message.WireReader;
import io.vedette.control.message.WireWriter;
import io.vedette.node.proxy.upstream.ShardState;
import io.vedette.node.proxy.upstream.queue.UnconfirmedWrites;
import io.vedette.protocol.confirm.ConfirmPolicy;
import io.vedette.protocol.reads.ReadFrom;
import java.util.List;

/**
 * The session state that accompanies a client connection when it is handed off to a new proxy
 * process. Later releases append new fields, and readers ignore the fields that they do not know.
 *
 * @param user the name of the client's ACL user
 * @param shards the shards on which the client has writes that no WAIT has confirmed
 * @param lost the shards among these whose writes can no longer be confirmed, because the master
 *     was replaced
 * @param ageMs the time since the client connected
 * @param confirmedBy the policy set with CLIENT CONFIRM; null for none
 * @param readFrom the mode set with CLIENT READ-FROM; null for none
 * @param unapplied the shards that may not have applied a cross-shard write of the client
 * @param isReadOnly whether the client has connected to the replica port
 * @param isUnordered whether the client has sent CLIENT CAPA UNORDERED
 */
public record SessionSnapshot(
    long id,
    String user,
    boolean authenticated,
    int protocol,
    int db,
    String name,
    String libraryName,
    String libraryVersion,
    boolean evictable,
    List<String> shards,
    List<String> lost,
    long ageMs,
    ConfirmPolicy confirmedBy,
    boolean maintenanceNoticesEnabled,
    ReadFrom readFrom,
    boolean touchesKeys,
    List<String> unapplied,
    boolean isReadOnly,
    boolean isUnordered) {

  /** Captures the state that another process needs to continue a session. */
  public static SessionSnapshot capture(ProxySession session) {
    ProxyCore core = session.core();
    ProxyClientInfo info = session.info();
    UnconfirmedWrites writes = session.written();
    return new SessionSnapshot(
        info.id(),
        info.account().user().name(),
        info.authenticated(),
        info.protocol(),
        session.db(),
        info.name(),
        info.libraryName(),
        info.libraryVersion(),
        info.isEvictable(),
        core.shards().all().filter(writes::hasUnconfirmed).map(ShardState::name).toList(),
        core.shards().all().filter(writes::hasLost).map(ShardState::name).toList(),
        core.nowMs() - info.connectedAtMs(),
        info.confirmedBy(),
        info.wantsMaintenanceNotices(),
        info.readFrom,
        info.touchesKeys,
        session.crossShard.hasUnapplied() ? List.copyOf(session.crossShard.unapplied()) : List.of(),
        info.isReadOnly(),
        info.isUnordered);
  }

  /** Reads what {@link #toBytes} has written. */
  public static SessionSnapshot of(byte[] bytes) {
    WireReader in = new WireReader(bytes);
    return new SessionSnapshot(
        in.readLong(),
        in.readString(),
        in.readBoolean(),
        in.readByte(),
        in.readInt(),
        in.readString(),
        in.readString(),
        in.readString(),
        in.readBoolean(),
        in.readList(WireReader::readString),
        in.readList(WireReader::readString),
        in.readLong(),
        ConfirmPolicy.of(in.readString()).orElse(null),
        in.readBoolean(),
        ReadFrom.of(in.readString()).orElse(null),
        in.readBoolean(),
        in.readList(WireReader::readString),
        in.readBoolean(),
        in.hasMore() && in.readBoolean());
  }

  public byte[] toBytes() {
    WireWriter out = new WireWriter();
    out.writeLong(id);
    out.writeString(user);
    out.writeBoolean(authenticated);
    out.writeByte(protocol);
    out.writeLong(db);
    out.writeString(name);
    out.writeString(libraryName);
    out.writeString(libraryVersion);
    out.writeBoolean(evictable);
    out.writeList(shards, WireWriter::writeString);
    out.writeList(lost, WireWriter::writeString);
    out.writeLong(ageMs);
    out.writeString(confirmedBy == null ? "" : confirmedBy.word());
    out.writeBoolean(maintenanceNoticesEnabled);
    out.writeString(readFrom == null ? "" : readFrom.word());
    out.writeBoolean(touchesKeys);
    out.writeList(unapplied, WireWriter::writeString);
    out.writeBoolean(isReadOnly);
    out.writeBoolean(isUnordered);
    return out.toByteArray();
  }

  /** Restores this state into a new session. */
  public void restoreInto(ProxySession session, Account account) {
    ProxyClientInfo info = session.info();
    info.account(account);
    info.authenticated(authenticated);
    info.protocol(protocol);
    info.name(name);
    info.libraryName(libraryName);
    info.libraryVersion(libraryVersion);
    info.evictable(evictable);
    info.confirmedBy(confirmedBy);
    info.wantsMaintenanceNotices(maintenanceNoticesEnabled);
    info.readFrom = readFrom;
    info.touchesKeys = touchesKeys;
    info.isUnordered = isUnordered;
    session.hasUsedShards = true;
    session.onPolicyChanged();
    session.select(db);
    unapplied.forEach(session.crossShard::addUnapplied);
    session
        .core()
        .shards()
        .all()
        .filter(shard -> shards.contains(shard.name()))
        .forEach(shard -> session.written().inherit(shard, lost.contains(shard.name())));
  }
}
