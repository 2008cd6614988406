package io.vedette.drill.load;

import io.vedette.client.Address;
import io.vedette.client.ClientAccess;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

/**
 * A client thread that reads and writes a few shared keys and records the history. An operation
 * counts as complete only when enough replicas have confirmed it. If the client confirms with WAIT,
 * it follows each read with a write, so that there is something to confirm.
 */
final class RegisterClient implements LoadThreads.Client {
  /** Appended to a key's name for the write that follows a read. */
  static final String READ_SUFFIX = ":read";

  private static final String WAIT_TIMEOUT_MS = "500";

  /**
   * A recorded read or write.
   *
   * @param key the key's index
   * @param answerNanos {@link LinearizabilityChecker#NEVER} if unconfirmed
   */
  record Operation(int key, boolean isWrite, String value, long callNanos, long answerNanos) {}

  private final String name;
  private final LazyConnection connection;
  private final List<String> keys;
  private final int replicas;
  private final Random random;
  private final List<Operation> operations = new ArrayList<>();
  private int number;

  /**
   * @param keys keys of a single shard
   * @param replicas the replicas needed for a majority; 0 if the database confirms writes itself
   */
  RegisterClient(
      String name, Address server, ClientAccess access, List<String> keys, int replicas) {
    this.name = name;
    this.connection =
        new LazyConnection(
            () ->
                RespClient.connect(server, LazyConnection.LOAD_TIMEOUT_MS, access)
                    .readFromMasters(),
            _ -> {});
    this.keys = keys;
    this.replicas = replicas;
    this.random = new Random(name.hashCode());
  }

  /** Call this only after the client's thread has finished. */
  List<Operation> operations() {
    return operations;
  }

  @Override
  public void finish() {
    connection.close();
  }

  @Override
  public boolean step() {
    int key = random.nextInt(keys.size());
    try {
      if (random.nextInt(3) == 0) {
        write(connection.get(), key);
      } else {
        read(connection.get(), key);
      }
    } catch (IOException e) {
      // The operation is already recorded as unanswered. The write log counts errors.
      connection.close();
    }
    return true;
  }

  private void write(RespClient client, int key) throws IOException {
    String value = name + "." + number++;
    long callNanos = System.nanoTime();
    long answerNanos = LinearizabilityChecker.NEVER;
    try {
      if (client.call("SET", keys.get(key), value).is("OK") && isConfirmed(client)) {
        answerNanos = System.nanoTime();
      }
    } finally {
      operations.add(new Operation(key, true, value, callNanos, answerNanos));
    }
  }

  private void read(RespClient client, int key) throws IOException {
    long callNanos = System.nanoTime();
    if (replicas == 0) {
      Reply answer = client.call("GET", keys.get(key));
      if (!(answer instanceof Reply.Failure)) {
        operations.add(new Operation(key, false, answer.text(), callNanos, System.nanoTime()));
      }
      return;
    }
    client.send("MULTI");
    client.send("GET", keys.get(key));
    client.send("SET", keys.get(key) + READ_SUFFIX, name);
    client.send("EXEC");
    client.flush();
    for (int i = 0; i < 3; i++) {
      client.read();
    }
    List<Reply> answers = client.read().items();
    if (answers.size() == 2 && answers.get(1).is("OK") && isConfirmed(client)) {
      String value = answers.getFirst().text();
      operations.add(new Operation(key, false, value, callNanos, System.nanoTime()));
    }
  }

  /** Returns whether the ROLE after a read reports a master. Replica reads may be stale. */
  static boolean isFromMaster(List<Reply> answers) {
    return answers.size() == 2
        && !answers.get(1).items().isEmpty()
        && answers.get(1).items().getFirst().is("master");
  }

  private boolean isConfirmed(RespClient client) throws IOException {
    return replicas == 0
        || client.call("WAIT", Integer.toString(replicas), WAIT_TIMEOUT_MS)
                instanceof Reply.Number(long count)
            && count >= replicas;
  }
}
