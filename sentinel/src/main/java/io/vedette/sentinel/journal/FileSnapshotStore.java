package io.vedette.sentinel.journal;

import akka.dispatch.Futures;
import akka.persistence.SelectedSnapshot;
import akka.persistence.SnapshotMetadata;
import akka.persistence.SnapshotSelectionCriteria;
import akka.persistence.snapshot.japi.SnapshotStore;
import akka.serialization.Serialization;
import akka.serialization.SerializationExtension;
import com.typesafe.config.Config;
import io.vedette.control.DataDirectory;
import java.io.IOException;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import scala.concurrent.Future;

/**
 * An Akka Persistence snapshot store that keeps one file per snapshot in the directory named by its
 * {@code dir} setting.
 *
 * <p>A corrupt snapshot fails the load. There is no fallback to an older snapshot, because the
 * events in between may have been deleted.
 */
public final class FileSnapshotStore extends SnapshotStore {
  private final DurableDirectory directory;
  private final DataDirectory dataDirectory;
  private final Serialization serialization;

  /** Called by Akka with the plugin's section of the configuration. */
  public FileSnapshotStore(Config config) throws IOException {
    directory = DurableDirectory.open(Path.of(config.getString("dir")));
    dataDirectory = DirectorySetup.of(context().system());
    serialization = SerializationExtension.get(context().system());
  }

  @Override
  public Future<Optional<SelectedSnapshot>> doLoadAsync(
      String persistenceId, SnapshotSelectionCriteria criteria) {
    try {
      for (JournalSnapshotFile.Entry entry : JournalSnapshotFile.list(directory, persistenceId)) {
        SnapshotMetadata metadata = metadata(persistenceId, entry);
        if (criteria.matches(metadata)) {
          StoredPayload stored = StoredPayload.decode(JournalSnapshotFile.read(entry));
          watch(entry.path());
          Object state = PayloadCodec.decode(serialization, stored);
          return Futures.successful(Optional.of(new SelectedSnapshot(metadata, state)));
        }
      }
      return Futures.successful(Optional.empty());
    } catch (IOException e) {
      return Futures.failed(e);
    }
  }

  @Override
  public Future<Void> doSaveAsync(SnapshotMetadata metadata, Object snapshot) {
    try {
      StoredPayload stored = PayloadCodec.encode(serialization, snapshot, "", metadata.timestamp());
      watch(
          JournalSnapshotFile.write(
              directory,
              metadata.persistenceId(),
              metadata.sequenceNr(),
              metadata.timestamp(),
              stored.encode()));
      return Futures.successful(null);
    } catch (IOException e) {
      return Futures.failed(e);
    }
  }

  @Override
  public Future<Void> doDeleteAsync(SnapshotMetadata metadata) {
    boolean anyTime = metadata.timestamp() == 0;
    return delete(
        metadata.persistenceId(),
        entry ->
            entry.sequenceNr() == metadata.sequenceNr()
                && (anyTime || entry.timestampMs() == metadata.timestamp()));
  }

  @Override
  public Future<Void> doDeleteAsync(String persistenceId, SnapshotSelectionCriteria criteria) {
    return delete(persistenceId, entry -> criteria.matches(metadata(persistenceId, entry)));
  }

  private Future<Void> delete(String persistenceId, Predicate<JournalSnapshotFile.Entry> chosen) {
    try {
      for (JournalSnapshotFile.Entry entry : JournalSnapshotFile.list(directory, persistenceId)) {
        if (chosen.test(entry)) {
          dataDirectory.delete(entry.path().getFileName().toString());
        }
      }
      directory.sync();
      return Futures.successful(null);
    } catch (IOException e) {
      return Futures.failed(e);
    }
  }

  /** Lets the data directory restore a snapshot, whose events are deleted from the journal. */
  private void watch(Path snapshot) throws IOException {
    dataDirectory
        .file(snapshot.getFileName().toString())
        .withoutSecrets()
        .load()
        .orElseThrow(() -> new NoSuchFileException(snapshot.toString()));
  }

  private static SnapshotMetadata metadata(String persistenceId, JournalSnapshotFile.Entry entry) {
    return new SnapshotMetadata(persistenceId, entry.sequenceNr(), entry.timestampMs());
  }
}
