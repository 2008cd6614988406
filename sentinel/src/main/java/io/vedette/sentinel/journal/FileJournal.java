package io.vedette.sentinel.journal;

import akka.actor.ActorRef;
import akka.dispatch.Futures;
import akka.persistence.AtomicWrite;
import akka.persistence.PersistentRepr;
import akka.persistence.journal.japi.AsyncWriteJournal;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import io.vedette.control.DataDirectory;
import io.vedette.sentinel.consensus.LedgerEvent;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import scala.PartialFunction;
import scala.concurrent.Future;
import scala.concurrent.Promise;
import scala.concurrent.duration.FiniteDuration;
import scala.jdk.javaapi.CollectionConverters;
import scala.runtime.AbstractPartialFunction;
import scala.runtime.BoxedUnit;

/**
 * An Akka Persistence journal that keeps {@link JournalFile}s in the directory named by its {@code
 * dir} setting.
 *
 * <p>The I/O runs on the actor's pinned thread, except for the periodic check of the {@link
 * DataDirectory}, with which it shares a lock. A failed write is retried until it succeeds, because
 * a sentinel that temporarily cannot vote is still useful. Callers must not rely on a write before
 * it is confirmed.
 */
public final class FileJournal extends AsyncWriteJournal {
  private static final Logger LOG = LoggerFactory.getLogger(FileJournal.class);

  private static final FiniteDuration RETRY = FiniteDuration.apply(500, TimeUnit.MILLISECONDS);

  private enum Retry {
    NOW
  }

  /** A write that is not durable yet. */
  private record Pending(
      String persistenceId,
      List<JournalRecord> events,
      boolean hasVote,
      Promise<Iterable<Optional<Exception>>> promise) {}

  private final DurableDirectory directory;
  private final DataDirectory dataDirectory;
  private final Serialization serialization;
  private final Map<String, JournalFile> files = new HashMap<>();
  private final Deque<Pending> pending = new ArrayDeque<>();
  private long failingSinceNanos;
  private boolean failing;

  /** Called by Akka with the plugin's section of the configuration. */
  public FileJournal(Config config) throws IOException {
    directory = DurableDirectory.open(Path.of(config.getString("dir")));
    dataDirectory = DirectorySetup.of(context().system());
    serialization = SerializationExtension.get(context().system());
  }

  @Override
  public Future<Iterable<Optional<Exception>>> doAsyncWriteMessages(Iterable<AtomicWrite> writes) {
    Promise<Iterable<Optional<Exception>>> promise = Futures.promise();
    for (AtomicWrite write : writes) {
      List<JournalRecord> events = new ArrayList<>();
      boolean hasVote = false;
      for (PersistentRepr event : CollectionConverters.asJava(write.payload())) {
        events.add(JournalRecord.event(event.sequenceNr(), encode(event)));
        hasVote |= event.payload() instanceof LedgerEvent.VoteCast;
      }
      pending.add(new Pending(write.persistenceId(), events, hasVote, promise));
    }
    if (!failing) {
      writePending();
    }
    return promise.future();
  }

  @Override
  public PartialFunction<Object, BoxedUnit> receivePluginInternal() {
    return new AbstractPartialFunction<>() {
      @Override
      public boolean isDefinedAt(Object message) {
        return message == Retry.NOW;
      }

      @Override
      public BoxedUnit apply(Object message) {
        writePending();
        return BoxedUnit.UNIT;
      }
    };
  }

  private void writePending() {
    try {
      while (!pending.isEmpty()) {
        write(pending.peek());
        pending.poll().promise().trySuccess(List.of());
      }
      succeeded();
    } catch (IOException e) {
      failed(e);
      context()
          .system()
          .scheduler()
          .scheduleOnce(RETRY, self(), Retry.NOW, context().dispatcher(), ActorRef.noSender());
    }
  }

  /** Writes the events, resuming after those that an earlier attempt persisted. */
  private synchronized void write(Pending write) throws IOException {
    JournalFile file = file(write.persistenceId());
    restore(file);
    if (file.hasFailed()) {
      file.repair();
    }
    if (write.hasVote()) {
      file.requireRoomForEpoch();
    }
    for (JournalRecord event : write.events()) {
      if (event.sequenceNr() > file.highestSequenceNr()) {
        file.append(event.sequenceNr(), event.payload());
      }
    }
    file.force();
    restore(file);
  }

  private synchronized void restore(JournalFile file) throws IOException {
    if (file.isReplaced()) {
      // A journal is incomplete without its snapshot, so the other files come first.
      dataDirectory.restore();
      file.restore();
      LOG.warn("{} was deleted, renamed or replaced, and is restored from memory.", file.path());
    }
  }

  private void failed(IOException cause) {
    if (!failing) {
      failing = true;
      failingSinceNanos = System.nanoTime();
      LOG.error("Cannot write the journal in {}; retrying", directory.path(), cause);
      context()
          .system()
          .eventStream()
          .publish(new JournalDiskEvent(Objects.toString(cause.getMessage(), cause.toString())));
    }
  }

  private void succeeded() {
    if (failing) {
      failing = false;
      LOG.info(
          "Writes to the journal in {} resumed after {} ms",
          directory.path(),
          TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - failingSinceNanos));
      context().system().eventStream().publish(new JournalDiskEvent(""));
    }
  }

  @Override
  public synchronized Future<Void> doAsyncDeleteMessagesTo(
      String persistenceId, long toSequenceNr) {
    try {
      restore(file(persistenceId));
      file(persistenceId).deleteTo(toSequenceNr);
      return Futures.successful(null);
    } catch (IOException e) {
      return Futures.failed(e);
    }
  }

  @Override
  public Future<Void> doAsyncReplayMessages(
      String persistenceId, long from, long to, long max, Consumer<PersistentRepr> consumer) {
    try {
      file(persistenceId)
          .replay(from, to, max, event -> consumer.accept(decode(persistenceId, event)));
      return Futures.successful(null);
    } catch (IOException | UncheckedIOException e) {
      return Futures.failed(e);
    }
  }

  @Override
  public Future<Long> doAsyncReadHighestSequenceNr(String persistenceId, long from) {
    try {
      return Futures.successful(file(persistenceId).highestSequenceNr());
    } catch (IOException e) {
      return Futures.failed(e);
    }
  }

  private JournalFile file(String persistenceId) throws IOException {
    JournalFile known = files.get(persistenceId);
    if (known != null) {
      return known;
    }
    JournalFile opened = JournalFile.open(directory, persistenceId);
    if (opened.tornBytes() > 0) {
      LOG.warn(
          "{}: truncated {} bytes left by an interrupted, unacknowledged write",
          opened.path(),
          opened.tornBytes());
    }
    files.put(persistenceId, opened);
    dataDirectory.watch(opened.path(), () -> restore(opened));
    return opened;
  }

  private byte[] encode(PersistentRepr event) {
    return PayloadCodec.encode(
            serialization, event.payload(), event.writerUuid(), event.timestamp())
        .encode();
  }

  private PersistentRepr decode(String persistenceId, JournalRecord record) {
    try {
      StoredPayload stored = StoredPayload.decode(record.payload());
      Object payload = PayloadCodec.decode(serialization, stored);
      return PersistentRepr.apply(
              payload,
              record.sequenceNr(),
              persistenceId,
              PersistentRepr.Undefined(),
              false,
              ActorRef.noSender(),
              stored.writer())
          .withTimestamp(stored.timestampMs());
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  @Override
  public synchronized void postStop() throws Exception {
    for (JournalFile file : files.values()) {
      file.close();
    }
    super.postStop();
  }
}
