package io.vedette.tests.process;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Address;
import io.vedette.client.Await;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Writes one new key after another on a thread of its own, and remembers what was acknowledged. */
public final class SteadyWriter {
  /** Much shorter than a handover, yet leaves most of the CPU time to the cluster. */
  public static final long DEFAULT_INTERVAL_NS = 2_000_000;

  private final Callable<RespClient> connector;
  private final String name;
  private final long intervalNanos;
  private final Thread thread = new Thread(this::run, "steady-writer");
  private final List<String> acknowledged = new ArrayList<>();
  private final List<String> errors = new ArrayList<>();
  private volatile int count;
  private volatile boolean wasRefused;
  private volatile boolean stopped;
  private long longestNanos;

  private SteadyWriter(Callable<RespClient> connector, String name, long intervalNanos) {
    this.connector = connector;
    this.name = name;
    this.intervalNanos = intervalNanos;
  }

  public static SteadyWriter start(Address at) {
    return start(at, "steady", DEFAULT_INTERVAL_NS);
  }

  /**
   * Starts a named writer.
   *
   * @param intervalNanos the minimum time between writes
   */
  public static SteadyWriter start(Address at, String name, long intervalNanos) {
    return start(() -> RespClient.connect(at, TIMEOUT_MS), name, intervalNanos);
  }

  public static SteadyWriter start(
      Callable<RespClient> connector, String name, long intervalNanos) {
    SteadyWriter writer = new SteadyWriter(connector, name, intervalNanos);
    writer.thread.start();
    return writer;
  }

  /** Waits for the given number of additional acknowledged writes. */
  public void awaitMore(int writes) {
    int until = count + writes;
    assertThat(Await.until(WAIT_TIMEOUT, () -> count >= until || !thread.isAlive())).isTrue();
  }

  /** Waits until the writer receives an error. */
  public void awaitRefusal() {
    assertThat(Await.until(WAIT_TIMEOUT, () -> wasRefused || !thread.isAlive())).isTrue();
  }

  /** Stops the writer. Its results may be read afterward. */
  public void stop() throws InterruptedException {
    stopped = true;
    thread.join(TIMEOUT_MS);
    assertThat(thread.isAlive()).isFalse();
  }

  /** Stops the writer, and checks that it saw no error and that the database has all its keys. */
  public void stopAndVerify(RespClient reader) throws IOException, InterruptedException {
    awaitMore(10);
    stop();
    assertThat(errors).isEmpty();
    for (String key : acknowledged) {
      reader.send("GET", key);
    }
    reader.flush();
    for (String key : acknowledged) {
      assertThat(reader.read().text()).isEqualTo(key);
    }
  }

  /** Keys that were acknowledged; each has its own name as value. */
  public List<String> acknowledged() {
    return acknowledged;
  }

  public List<String> errors() {
    return errors;
  }

  /** Returns the highest write latency. */
  public long longestMs() {
    return longestNanos / 1_000_000;
  }

  private void run() {
    try (RespClient client = connector.call()) {
      while (!stopped) {
        String key = name + ":" + acknowledged.size();
        long started = System.nanoTime();
        Reply reply = client.call("SET", key, key);
        longestNanos = Math.max(longestNanos, System.nanoTime() - started);
        if (reply.is("OK")) {
          acknowledged.add(key);
          count = acknowledged.size();
        } else {
          errors.add(reply.text());
          wasRefused = true;
        }
        long left = intervalNanos - (System.nanoTime() - started);
        if (left > 0) {
          LockSupport.parkNanos(left);
        }
      }
    } catch (Exception e) {
      errors.add(e.toString());
    }
  }
}
