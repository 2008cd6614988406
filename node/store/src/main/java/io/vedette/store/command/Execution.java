package io.vedette.store.command;

import io.vedette.auth.login.Request;
import io.vedette.protocol.command.CommandSpec;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.Decimal;
import io.vedette.protocol.resp.ProxyCommands;
import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.store.event.EventClass;
import io.vedette.store.event.KeyspaceEvents;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.ExpiryPolicy;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.keyspace.layout.Bytes;
import io.vedette.store.keyspace.table.Entry;
import io.vedette.store.keyspace.table.ValueKind;
import io.vedette.store.keyspace.value.MemberCollection;
import io.vedette.store.keyspace.value.PackedLimits;
import io.vedette.store.keyspace.value.Value;
import io.vedette.store.keyspace.value.ValueType;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.function.LongSupplier;

/**
 * The context of the command being executed: its arguments, session, keyspace, reply and changes. A
 * shard reuses one instance, which is valid only while a handler runs.
 *
 * <p>Arguments are views into {@link #bytes()}: argument {@code i} starts at {@link #offset} and
 * has {@link #length} bytes. Argument 0 is the command's name.
 *
 * <p>A handler that modifies a key calls {@link #markChanged()}. The command is then written to the
 * replication log verbatim, unless the handler has written {@link #effects()} instead.
 */
public final class Execution {
  private final Keyspace keyspace;
  private final ServerContext server;
  private final ReplyBuffer reply;
  private final TransactionRunner transactions;
  private final Effects effects = new Effects();

  private CommandBatch batch;
  private int command;
  private CommandSpec spec;
  private Session session;
  private long nowMs;
  private int argumentCount;
  private long changes;
  private boolean ownEffects;
  private boolean spansShards;
  private boolean mayBlock = true;
  private boolean hasTransactionWritten;
  private boolean replicated;
  private KeyWait waiting;

  /** Whether a script calls the commands, in which case TIME is frozen. */
  private boolean scripted;

  private long frozenMicros;

  /** See {@link #addSubkey}; null if there are none. */
  private List<byte[]> subkeys;

  private KeyspaceEvents events = KeyspaceEvents.disabled();

  public Execution(
      Keyspace keyspace, ServerContext server, ReplyBuffer reply, TransactionRunner transactions) {
    this.keyspace = keyspace;
    this.server = server;
    this.reply = reply;
    this.transactions = transactions;
  }

  /** Sets the publisher of keyspace notifications. */
  public void events(KeyspaceEvents events) {
    this.events = events;
  }

  /** Prepares this context for a command of a batch, discarding the previous command's state. */
  public void begin(CommandBatch ofBatch, int index, CommandSpec as, Session by, long atMs) {
    batch = ofBatch;
    command = index;
    spec = as;
    session = by;
    nowMs = atMs;
    argumentCount = ofBatch.argumentCount(index);
    changes = 0;
    replicated = false;
    spansShards = false;
    waiting = null;
    subkeys = null;
    reply.setWorkingBytes(0);
    if (ownEffects) {
      effects.clear();
      ownEffects = false;
    }
  }

  // ---- arguments

  /** Returns the number of arguments, including the command's name. */
  public int argumentCount() {
    return argumentCount;
  }

  public byte[] bytes() {
    return batch.bytes();
  }

  public int offset(int argument) {
    return batch.offset(command, argument);
  }

  public int length(int argument) {
    return batch.length(command, argument);
  }

  /** Returns a copy of an argument. */
  public byte[] copy(int argument) {
    int from = offset(argument);
    return Arrays.copyOfRange(batch.bytes(), from, from + length(argument));
  }

  /** Returns an argument as text. Invalid UTF-8 bytes are replaced. */
  public String text(int argument) {
    return new String(batch.bytes(), offset(argument), length(argument), StandardCharsets.UTF_8);
  }

  /** Whether an argument equals the given uppercase ASCII keyword, ignoring case. */
  public boolean is(int argument, String upperCaseKeyword) {
    int length = length(argument);
    if (length != upperCaseKeyword.length()) {
      return false;
    }
    byte[] bytes = batch.bytes();
    int from = offset(argument);
    for (int i = 0; i < length; i++) {
      int b = bytes[from + i];
      if (b >= 'a' && b <= 'z') {
        b -= 'a' - 'A';
      }
      if (b != upperCaseKeyword.charAt(i)) {
        return false;
      }
    }
    return true;
  }

  /** Whether two arguments have the same bytes. */
  public boolean isSame(int argument, int other) {
    return length(argument) == length(other)
        && Bytes.equal(bytes(), offset(argument), bytes(), offset(other), length(argument));
  }

  /**
   * Parses an argument as an integer; throws {@link CommandError#NOT_AN_INTEGER} if it is not one.
   */
  public long integer(int argument) {
    int from = offset(argument);
    int length = length(argument);
    if (!Decimal.isLong(batch.bytes(), from, length)) {
      throw CommandError.NOT_AN_INTEGER;
    }
    return Decimal.parse(batch.bytes(), from, length);
  }

  /**
   * Parses an argument as an integer; throws the given error if it is not one or is below the
   * minimum.
   */
  public long integerAtLeast(int argument, long minimum, String error) {
    int from = offset(argument);
    int length = length(argument);
    if (Decimal.isLong(batch.bytes(), from, length)) {
      long number = Decimal.parse(batch.bytes(), from, length);
      if (number >= minimum) {
        return number;
      }
    }
    throw new CommandError(error);
  }

  /**
   * Returns the command as a {@link Request}, for handlers that are shared by all kinds of port.
   */
  public Request request() {
    return new Request(batch, command, spec, reply);
  }

  // ---- environment

  /**
   * Returns the Unix time in milliseconds at the start of the batch or after its last slow command.
   */
  public long nowMs() {
    return nowMs;
  }

  /**
   * Returns the maximum length of a string that the command may build. The configured limit does
   * not apply to the master's stream, because a replica must build whatever its master built.
   */
  public long maxStringBytes() {
    return session.kind() == ClientKind.MASTER
        ? RespLimits.AUTHENTICATED.maxBulkBytes()
        : keyspace.maxStringBytes();
  }

  /** Marks the start of a script whose commands run in this context. Time is frozen for them. */
  public void beginScript() {
    scripted = true;
    advanceTime();
  }

  /**
   * Lets TIME advance once, for example when a script has run so long that other clients get BUSY.
   */
  public void advanceTime() {
    frozenMicros = 0;
  }

  /** Returns an action that restores the frozen TIME of a script, after other scripts have run. */
  public Runnable saveTime() {
    long savedMicros = frozenMicros;
    return () -> frozenMicros = savedMicros;
  }

  /** Whether a script calls the command. */
  public boolean isScripted() {
    return scripted;
  }

  /**
   * Returns the Unix time in microseconds for TIME. It is constant within a script or transaction.
   */
  public long nowMicros(LongSupplier clock) {
    boolean isTimeFrozen = (scripted || !mayBlock) && frozenMicros > 0;
    frozenMicros = isTimeFrozen ? frozenMicros : clock.getAsLong();
    return frozenMicros;
  }

  public Session session() {
    return session;
  }

  /** Restricts an internal command to proxies and nodes, whose user has every permission. */
  public void requireUnlimitedUser() {
    if (session.account() != null && !session.account().user().isUnlimited()) {
      throw new CommandError("NOPERM Only proxies and nodes may use this command");
    }
  }

  /** Returns the state of a proxy's connection; throws if this connection has no handshake. */
  public ProxySocket requireProxy() {
    if (session.proxy() == null) {
      throw new CommandError(ProxyCommands.STALE_PROXY + " no handshake on this connection");
    }
    return session.proxy();
  }

  public CommandSpec spec() {
    return spec;
  }

  public Keyspace keyspace() {
    return keyspace;
  }

  /** Returns the database that the session has selected. */
  public Database db() {
    return keyspace.database(session.db());
  }

  // ---- typed values

  /**
   * Returns the value of the key in an argument for reading, or null. Throws WRONGTYPE if it has
   * another type.
   */
  public <V extends Value> V find(int argument, ValueKind<V> kind) {
    return typed(db().find(bytes(), offset(argument), length(argument)), kind);
  }

  /**
   * Like {@link #find}, but for a value that is modified and then {@linkplain #putBack put back}.
   * Nothing else may happen to the key in between.
   */
  public <V extends Value> V findForWrite(int argument, ValueKind<V> kind) {
    return typed(db().findForWrite(bytes(), offset(argument), length(argument)), kind);
  }

  /** Like {@link #find}, but the view is valid only until the next access to the database. */
  public <V extends Value> V findInBuffer(int argument, ValueKind<V> kind) {
    return typed(db().findInBuffer(bytes(), offset(argument), length(argument)), kind);
  }

  /**
   * Like {@link #findForWrite}, but a packed value is read and edited in shared buffers. The next
   * access to the database must put it back.
   */
  public <V extends MemberCollection> V findForWriteInBuffer(int argument, ValueKind<V> kind) {
    V found = typed(db().findForWriteInBuffer(bytes(), offset(argument), length(argument)), kind);
    return found == null ? null : editedInBuffers(found);
  }

  /** Lets a new value be edited like one from {@link #findForWriteInBuffer}, and returns it. */
  public <V extends MemberCollection> V editedInBuffers(V value) {
    value.editIn(db().buffers());
    return value;
  }

  /**
   * Like {@link #findForWrite}, but returns a new empty value, not stored yet, if the key is
   * missing.
   */
  public <V extends Value> V findOrCreate(int argument, ValueKind<V> kind) {
    V found = findForWrite(argument, kind);
    return found != null ? found : kind.create().get();
  }

  /** Returns the value of an entry, or null. Throws WRONGTYPE if it has another type. */
  public static <V extends Value> V typed(Object entry, ValueKind<V> kind) {
    if (entry == null) {
      return null;
    }
    if (Entry.type(entry) != kind.type()) {
      throw CommandError.WRONG_TYPE;
    }
    return kind.of(entry);
  }

  /**
   * Stores a modified value from {@link #findForWrite} or {@link #findOrCreate}. A {@linkplain
   * Value#isVoid void} value deletes its key. The caller must call {@link #markChanged} for this to
   * count as a change.
   */
  public void putBack(int argument, Value value) {
    if (value.isVoid()) {
      db().delete(bytes(), offset(argument), length(argument));
    } else {
      db().putBack(bytes(), offset(argument), length(argument), value);
    }
  }

  /**
   * Like {@link #putBack}, after elements were removed. Also emits the event, and {@code del} if
   * the value is now empty.
   */
  public void putBackAfterRemoval(int argument, Value value, EventClass ofClass, String event) {
    boolean isEmpty = value.elements() == 0;
    putBack(argument, value);
    notify(ofClass, event, argument);
    if (isEmpty) {
      notify(EventClass.GENERIC, "del", argument);
    }
  }

  /**
   * Stores a command's result at a key, replacing any value; an empty result deletes the key. Marks
   * the change and emits the event.
   */
  public void store(int argument, Value value, EventClass ofClass, String event) {
    if (value.elements() > 0) {
      ValueType before = typeBeforeReplacing(db(), argument);
      db().putValue(bytes(), offset(argument), length(argument), value, Database.NO_EXPIRY);
      notifyReplaced(before, value.type(), db(), argument);
      markChanged();
      notify(ofClass, event, argument);
    } else if (db().delete(bytes(), offset(argument), length(argument))) {
      markChanged();
      notify(EventClass.GENERIC, "del", argument);
    }
  }

  /**
   * Like {@link #putBack} for a value from {@link #findForWrite} that is not packed, but does not
   * notify watchers or blocked clients.
   */
  public void putBackSilently(int argument) {
    db().putBackSilently(bytes(), offset(argument), length(argument));
  }

  /** Returns the size limits up to which values use a packed encoding. */
  public PackedLimits limits() {
    return keyspace.limits();
  }

  public ServerContext server() {
    return server;
  }

  /** Returns the runner that executes the queued commands for EXEC. */
  public TransactionRunner transactions() {
    return transactions;
  }

  /** Returns the buffer for the command's single reply. It uses the session's RESP version. */
  public ReplyBuffer reply() {
    return reply;
  }

  /** Returns the command's batch, for handlers that keep or forward the whole command. */
  public CommandBatch batch() {
    return batch;
  }

  public int commandIndex() {
    return command;
  }

  /**
   * Whether the command may block its client. In a transaction it may not, and must reply at once.
   */
  public boolean mayBlock() {
    return mayBlock;
  }

  /** Sets whether the following commands may block their client. */
  public void mayBlock(boolean may) {
    mayBlock = may;
    advanceTime();
  }

  /** Whether an earlier command of the running EXEC has changed data. */
  public boolean hasTransactionWritten() {
    return hasTransactionWritten;
  }

  public void setTransactionWritten(boolean hasWritten) {
    hasTransactionWritten = hasWritten;
  }

  /**
   * Blocks the client on keys. The command is executed again when they are ready. Call this instead
   * of replying or changing data.
   *
   * @return false if the client {@linkplain #mayBlock may not block}, in which case the handler
   *     must reply
   */
  public boolean waitFor(KeyWait keys) {
    waiting = mayBlock ? keys : null;
    return mayBlock;
  }

  /** Returns the wait that {@link #waitFor} registered, or null. */
  public KeyWait waiting() {
    return waiting;
  }

  // ---- changes

  /** Records that one key was written or deleted. */
  public void markChanged() {
    changes++;
  }

  /** Records that this many keys were written or deleted. */
  public void markChanged(long keys) {
    changes += keys;
  }

  /** Whether a read-only command may change data as a side effect, which is then replicated. */
  public boolean mayReplicate() {
    return keyspace.expiryPolicy() != ExpiryPolicy.HIDE;
  }

  /** Returns the command's number of changes so far. If positive, the command is replicated. */
  public long changes() {
    return changes;
  }

  /**
   * Emits a keyspace notification. Call it after the change. Almost free if the event class is
   * disabled.
   *
   * @param event Redis's name for the event
   * @param keyArgument the index of the key argument
   */
  public void notify(EventClass ofClass, String event, int keyArgument) {
    if (events.wants(ofClass)) {
      notify(ofClass, event, session.db(), bytes(), offset(keyArgument), length(keyArgument));
    }
  }

  /** Emits a keyspace notification for any database and a key given as a range of an array. */
  public void notify(
      EventClass ofClass, String event, int database, byte[] bytes, int offset, int length) {
    List<byte[]> fields = subkeys;
    subkeys = null;
    if (keyspace.migration().hides(bytes, offset, length)) {
      return;
    }
    if (fields == null) {
      events.emit(ofClass, event, database, bytes, offset, length);
    } else {
      events.emit(
          ofClass, event, database, Arrays.copyOfRange(bytes, offset, offset + length), fields);
    }
  }

  /** Names the field in an argument as a subject of the hash's next event. */
  public void addSubkey(int argument) {
    if (events.wantsSubkeys()) {
      subkeys = subkeys == null ? new ArrayList<>() : subkeys;
      subkeys.add(copy(argument));
    }
  }

  /**
   * Returns the type of a key that is about to be replaced; null if it is missing or no event needs
   * it.
   */
  public ValueType typeBeforeReplacing(Database db, int key) {
    boolean isWanted =
        events.wants(EventClass.OVERWRITTEN) || events.wants(EventClass.TYPE_CHANGED);
    Object entry = isWanted ? db.peek(bytes(), offset(key), length(key)) : null;
    return entry == null ? null : Entry.type(entry);
  }

  /** Emits the events for a replaced key, given the result of {@link #typeBeforeReplacing}. */
  public void notifyReplaced(ValueType before, ValueType after, Database db, int key) {
    if (before != null) {
      notify(EventClass.OVERWRITTEN, "overwritten", db.index(), bytes(), offset(key), length(key));
      if (after != before) {
        notify(
            EventClass.TYPE_CHANGED, "type_changed", db.index(), bytes(), offset(key), length(key));
      }
    }
  }

  /** Replicates the command even though it changed no data. */
  public void replicate() {
    replicated = true;
  }

  /** Whether the command is replicated even though it changed no data. */
  public boolean isReplicated() {
    return replicated;
  }

  /**
   * Returns the buffer for the commands that are written to the replication log in place of this
   * one. If it is left empty after this call, nothing is written.
   */
  public Effects effects() {
    ownEffects = true;
    return effects;
  }

  /** Whether {@link #effects()} was called. */
  public boolean hasOwnEffects() {
    return ownEffects;
  }

  /** Whether the handler has written {@linkplain Effects#perKey effects per key}. */
  public boolean hasEffectsPerKey() {
    return effects.isPerKey();
  }

  /**
   * Records that a shard that has only some of the command's keys may have to apply its changes.
   */
  public void markSpansShards() {
    spansShards = true;
  }

  /**
   * Whether {@link #markSpansShards} was called. Such a shard receives the whole value of each
   * written key, unless the handler writes {@linkplain Effects#perKey effects per key}.
   */
  public boolean spansShards() {
    return spansShards;
  }
}
