package io.vedette.node.subsystem.memory;

import io.vedette.node.engine.ShardCopyContext;
import io.vedette.node.engine.reply.Durability;
import io.vedette.node.log.ReplicationLog;
import io.vedette.node.stats.ProcessInfo;
import io.vedette.store.command.ClientKind;
import io.vedette.store.command.Session;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;

/**
 * A snapshot of a shard copy's memory statistics, in bytes.
 *
 * <p>Heap values cover the whole JVM, which may host other copies, and include uncollected garbage.
 * The values for data, log and clients are counted incrementally and cover only this copy.
 *
 * @param used heap in use
 * @param peak the highest observed heap use
 * @param startup heap in use after startup
 * @param committed heap obtained from the operating system
 * @param limit the maximum heap size
 * @param resident resident memory of the process, including off-heap memory
 * @param backlog bytes retained by the replication log
 * @param aofBuffer bytes not yet written to the append-only file
 * @param replicas buffers of replicas' connections
 * @param clients buffers of all other connections
 * @param clientCount the number of those other connections
 * @param tables the hash tables of the keyspace
 * @param keys number of keys
 * @param dataset keys with their values, and the tables
 */
record MemoryStats(
    long used,
    long peak,
    long startup,
    long committed,
    long limit,
    long resident,
    long backlog,
    long aofBuffer,
    long replicas,
    long clients,
    long clientCount,
    long tables,
    long keys,
    long dataset) {

  static MemoryStats now(
      ShardCopyContext copy, ProcessInfo process, ReplicationLog log, Durability disk) {
    long replicas = 0;
    long clients = 0;
    long clientCount = 0;
    for (Session session : copy.server().sessions()) {
      long bytes = session.memoryBytes();
      if (session.kind() == ClientKind.REPLICA) {
        replicas += bytes;
      } else {
        clients += bytes;
        clientCount++;
      }
    }
    Keyspace keyspace = copy.keyspace();
    long tables = 0;
    for (Database database : keyspace.nonEmpty()) {
      tables += keyspace.tableBytes(database.index());
    }
    return new MemoryStats(
        process.usedMemoryBytes(),
        process.peakMemoryBytes(),
        process.startupMemoryBytes(),
        process.committedMemoryBytes(),
        process.memoryLimitBytes(),
        process.residentBytes(),
        log.offset() - log.firstOffset(),
        disk.unwrittenBytes(),
        replicas,
        clients,
        clientCount,
        tables,
        keyspace.size(),
        keyspace.memoryBytes());
  }

  /** Returns the known memory use other than keys and values. */
  long overhead() {
    return startup + backlog + aofBuffer + replicas + clients + tables;
  }

  static double ratio(long part, long whole) {
    return whole <= 0 ? 0 : (double) part / whole;
  }
}
