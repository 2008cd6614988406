package io.vedette.node.subsystem.replication;

import io.vedette.node.engine.execution.ReplicatedCommandExecutor;
import io.vedette.node.engine.runtime.ChildActorsAdapter;
import io.vedette.node.engine.wait.WaitMessage;
import io.vedette.node.subsystem.aof.backlog.BacklogRange;
import io.vedette.node.subsystem.replication.common.LinkEvent;
import io.vedette.node.subsystem.replication.common.MasterTarget;
import io.vedette.node.subsystem.replication.common.MasterView;
import io.vedette.node.subsystem.replication.common.ReplicaLinkMessage;
import io.vedette.node.subsystem.replication.common.ReplicationMessage;
import io.vedette.node.subsystem.replication.common.ReplicationPort;
import io.vedette.node.subsystem.replication.common.ReplicationSettings;
import io.vedette.node.subsystem.replication.common.SnapshotSize;
import io.vedette.node.subsystem.replication.common.SpillEvent;
import io.vedette.node.subsystem.replication.master.ReplicaLinkCore;
import io.vedette.node.subsystem.replication.master.ReplicaRequests;
import io.vedette.node.subsystem.replication.replica.MasterHandshake;
import io.vedette.node.subsystem.replication.replica.MasterInput;
import io.vedette.protocol.resp.CommandBatch;
import io.vedette.protocol.resp.ProtocolException;
import io.vedette.protocol.resp.RequestParser;
import io.vedette.protocol.resp.RespLimits;
import io.vedette.protocol.topology.Endpoint;
import io.vedette.runtime.config.ConfigSet;
import io.vedette.runtime.config.Directives;
import io.vedette.store.command.ClientSocket;
import io.vedette.store.keyspace.Database;
import io.vedette.store.keyspace.Keyspace;
import io.vedette.store.snapshot.KeyspaceSnapshots;
import io.vedette.store.snapshot.SnapshotIdentity;
import io.vedette.store.snapshot.SnapshotLoader;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Deque;
import java.util.List;
import java.util.Random;

/**
 * A copy in a {@link ReplicationSimulation}: the real replication, keyspace and log behind
 * simulated sockets.
 */
final class SimCopy implements ReplicationPort, ReplicatedCommandExecutor {
  /** Long enough for acknowledgments and faults to overtake a message. */
  private static final long MAILBOX_DELAY_MS = 2;

  final Deque<WaitMessage> mailbox = new ArrayDeque<>();
  final Endpoint endpoint;
  final Replication replication;
  final Keyspace keyspace;

  /** Whether the copy still has everything that it acknowledged. */
  boolean intact;

  long maxSpillBytes = Long.MAX_VALUE;
  long spilledBytes;
  final List<String> notes = new ArrayList<>();
  private final ReplicationSimulation world;
  private ReplicationSimulation.Socket masterSocket;

  SimCopy(ReplicationSimulation world, int port) {
    this.world = world;
    this.endpoint = new Endpoint("127.0.0.1", port);
    this.keyspace = emptyKeyspace();
    ReplicationSettings settings =
        ReplicationDirectives.take(new ConfigSet(Directives.of()), new ReplicationSettings());
    settings.listeningPort = port;
    settings.backlogBytes = 16 * 1024;
    Random random = new Random(world.random.nextLong());
    this.replication =
        new Replication(
            "run-" + port,
            settings,
            keyspace,
            new KeyspaceSnapshots(keyspace, () -> true, () -> 0),
            this,
            this,
            random);
  }

  private static Keyspace emptyKeyspace() {
    return new Keyspace(4, new Random(1), (database, key) -> {});
  }

  void write(int database, String key, String value) {
    byte[] k = key.getBytes(StandardCharsets.US_ASCII);
    byte[] v = value.getBytes(StandardCharsets.US_ASCII);
    put(database, k, 0, k.length, v, 0, v.length);
    replication.appendCommand(database, "SET".getBytes(StandardCharsets.US_ASCII), k, v);
  }

  private void put(int database, byte[] k, int ko, int kl, byte[] v, int vo, int vl) {
    keyspace.database(database).putString(k, ko, kl, v, vo, vl, Database.NO_EXPIRY);
  }

  boolean holds(String key) {
    byte[] k = key.getBytes(StandardCharsets.US_ASCII);
    for (int i = 0; i < keyspace.databases(); i++) {
      if (keyspace.database(i).peek(k, 0, k.length) != null) {
        return true;
      }
    }
    return false;
  }

  @Override
  public boolean supports(CommandBatch batch, int command) {
    return batch.argumentCount(command) == 3;
  }

  @Override
  public void execute(CommandBatch batch, int command, int database) {
    byte[] bytes = batch.bytes();
    put(
        database,
        bytes,
        batch.offset(command, 1),
        batch.length(command, 1),
        bytes,
        batch.offset(command, 2),
        batch.length(command, 2));
  }

  @Override
  public void connectToMaster(MasterTarget target) {
    disconnectFromMaster();
    SimCopy other = world.copyAt(target.master());
    MasterInput[] input = new MasterInput[1];
    ReplicationSimulation.Socket[] pair = world.connect();
    ReplicationSimulation.Socket mine = pair[0];
    masterSocket = mine;
    MasterHandshake handshake =
        new MasterHandshake(
            target.settings(), target.psyncId(), target.psyncOffset(), target.takeOver());
    input[0] =
        new MasterInput(
            handshake,
            () -> {
              Keyspace fresh = emptyKeyspace();
              return new MasterInput.SnapshotTarget(fresh, new SnapshotLoader(fresh));
            },
            CommandBatch::new,
            new SimLink(target.number(), mine));
    mine.onBytes = bytes -> input[0].onBytes(bytes, 0, bytes.length);
    mine.onClosed = () -> event(new LinkEvent.Lost(target.number(), "closed"));
    other.accept(pair[1]);
    input[0].start();
  }

  private void event(LinkEvent event) {
    schedule(0, new ReplicationMessage.FromMaster(event));
  }

  private void accept(ReplicationSimulation.Socket socket) {
    long id = world.nextId();
    RequestParser parser = new RequestParser();
    CommandBatch[] receiving = {new CommandBatch()};
    socket.onClosed = () -> replication.disconnected(id);
    socket.onBytes =
        bytes -> {
          receiving[0].append(bytes, 0, bytes.length);
          try {
            parser.parse(receiving[0], RespLimits.AUTHENTICATED);
          } catch (ProtocolException e) {
            throw new IllegalStateException(e);
          }
          CommandBatch batch = receiving[0];
          receiving[0] = new CommandBatch();
          batch.movePartialTo(receiving[0]);
          for (int i = 0; i < batch.size(); i++) {
            request(id, socket, batch, i);
          }
          replication.afterBatch();
        };
  }

  private void request(
      long id, ReplicationSimulation.Socket socket, CommandBatch batch, int command) {
    List<String> words = new ArrayList<>();
    for (int i = 0; i < batch.argumentCount(command); i++) {
      words.add(
          new String(
              batch.bytes(),
              batch.offset(command, i),
              batch.length(command, i),
              StandardCharsets.US_ASCII));
    }
    ReplicaRequests requests = replication.requests();
    switch (words.get(0)) {
      case "PING" -> socket.line("+PONG");
      case "REPLCONF" ->
          requests
              .replconf(id, "127.0.0.1", socket, words.subList(1, words.size()), world.nowMs)
              .ifPresent(socket::line);
      case "PSYNC" ->
          requests
              .psync(
                  id, "127.0.0.1", socket, words.get(1), Long.parseLong(words.get(2)), world.nowMs)
              .ifPresent(refusal -> socket.line("-" + refusal.reply()));
      default -> throw new IllegalStateException("a replica said " + words);
    }
  }

  @Override
  public void disconnectFromMaster() {
    if (masterSocket != null) {
      masterSocket.onClosed = () -> {};
      masterSocket.abort();
      masterSocket = null;
    }
  }

  @Override
  public void readFromMaster(boolean on) {
    throw new AssertionError("no disk here is slow");
  }

  @Override
  public void acknowledgeToMaster(long appliedOffset, long fsyncedOffset) {
    if (masterSocket != null) {
      String offset = Long.toString(appliedOffset);
      masterSocket.line(
          "*3\r\n$8\r\nREPLCONF\r\n$3\r\nACK\r\n$" + offset.length() + "\r\n" + offset);
    }
  }

  @Override
  public FileFeed readFiles(BacklogRange range) {
    throw new IllegalStateException("these copies have no files");
  }

  @Override
  public SpillFile openSpillFile(long sessionId) {
    return new SpillFile() {
      private final ByteArrayOutputStream content = new ByteArrayOutputStream();
      private int readBytes;

      @Override
      public void append(byte[] bytes) {
        if (content.size() + bytes.length > maxSpillBytes) {
          maxSpillBytes = 0;
          report(new SpillEvent.Full("the disk is full"));
          return;
        }
        spilledBytes += bytes.length;
        content.writeBytes(bytes);
        report(new SpillEvent.Written());
      }

      @Override
      public void read(int bytes) {
        report(
            new SpillEvent.Read(
                Arrays.copyOfRange(content.toByteArray(), readBytes, readBytes + bytes)));
        readBytes += bytes;
      }

      @Override
      public void close() {
        content.reset();
      }

      private void report(SpillEvent event) {
        schedule(0, new ReplicationMessage.Spill(sessionId, event));
      }
    };
  }

  @Override
  public void synced() {
    intact = true;
  }

  @Override
  public void recycle(CommandBatch batch) {
    // The simulated link does not reuse batches.
  }

  @Override
  public ChildActorsAdapter.Child<ReplicaLinkMessage> openReplicaLink(
      long sessionId, ClientSocket socket) {
    ReplicaLinkCore core =
        new ReplicaLinkCore(
            sessionId, socket, message -> schedule(0, (ReplicationMessage) message));
    ChildActorsAdapter.Child<ReplicaLinkMessage> link =
        message -> world.after(0, () -> core.on(message));
    ReplicationSimulation.Socket owned = (ReplicationSimulation.Socket) socket;
    owned.onBytes = bytes -> link.tell(new ReplicaLinkMessage.Received(bytes));
    owned.onWritable = () -> link.tell(ReplicaLinkMessage.Writable.INSTANCE);
    return link;
  }

  @Override
  public void tell(WaitMessage message) {
    mailbox.add(message);
    world.after(
        MAILBOX_DELAY_MS,
        () -> {
          replication.waits().on(mailbox.remove(), world.nowMs);
          replication.afterBatch();
        });
  }

  @Override
  public void schedule(long delayMs, ReplicationMessage message) {
    world.after(
        delayMs,
        () -> {
          replication.on(message, world.nowMs);
          replication.afterBatch();
        });
  }

  @Override
  public void resumeWrites() {
    notes.add("writes resumed");
  }

  @Override
  public void newerEpochSeen(long epoch) {
    notes.add("newer epoch " + epoch);
  }

  @Override
  public void logInfo(String text) {
    notes.add(text);
  }

  private final class SimLink implements MasterInput.Listener {
    private final int number;
    private final ReplicationSimulation.Socket socket;

    SimLink(int number, ReplicationSimulation.Socket socket) {
      this.number = number;
      this.socket = socket;
    }

    @Override
    public void send(byte[] bytes) {
      socket.send(bytes, 0, bytes.length);
    }

    @Override
    public void onFullResync() {
      event(new LinkEvent.Changed(number, MasterView.Link.SYNC));
    }

    @Override
    public void receiving(long totalBytes, SnapshotSize size, LinkEvent.Origin origin) {
      event(new LinkEvent.Receiving(number, totalBytes, size, origin));
    }

    @Override
    public void loaded(SnapshotIdentity identity, Keyspace data, LinkEvent.Origin origin) {
      event(new LinkEvent.Loaded(number, identity, data, origin));
    }

    @Override
    public void onPartialResync(String replicationIdOrNull, LinkEvent.Origin origin) {
      event(new LinkEvent.Continued(number, replicationIdOrNull, origin));
    }

    @Override
    public void stream(CommandBatch batch) {
      event(new LinkEvent.Stream(number, batch));
    }

    @Override
    public void failed(String reason) {
      socket.onClosed = () -> {};
      socket.abort();
      event(new LinkEvent.Lost(number, reason));
    }
  }
}
