package io.vedette.sentinel.redis;

import io.vedette.protocol.resp.ReplyBuffer;
import io.vedette.runtime.config.ByteStrings;
import io.vedette.sentinel.redis.core.SentinelInterval;
import java.io.File;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.function.ToLongFunction;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Queues and runs the operator's notification and reconfiguration scripts. A script that exits with
 * status 1 is retried later, and one that runs too long is killed. Confined to the sentinel's
 * thread, which calls {@link #tick}.
 */
final class NotificationScripts {
  private static final Logger LOG = LoggerFactory.getLogger("Sentinel");
  private static final int MAX_RUNNING = 16;
  private static final int MAX_QUEUED = 256;
  private static final int MAX_ATTEMPTS = 10;

  /** The exit status with which a script requests a retry. */
  private static final int RETRY_EXIT_STATUS = 1;

  private static final class Job {
    final List<String> command;
    int attempts;
    long atMs;

    /** The script's process; null until it has started. */
    volatile Process process;

    volatile boolean hasFailed;

    Job(List<String> command) {
      this.command = command;
    }
  }

  private final File workingDirectory;
  private final ToLongFunction<SentinelInterval> periodsMs;

  /**
   * Starts scripts off-thread: each start can take tens of milliseconds, and a failover has many.
   */
  private final Executor starter =
      Executors.newSingleThreadExecutor(Thread.ofPlatform().name("programs").daemon().factory());

  private final Deque<Job> queued = new ArrayDeque<>();
  private final List<Job> running = new ArrayList<>();

  /**
   * @param workingDirectory the working directory of the scripts
   */
  NotificationScripts(File workingDirectory, ToLongFunction<SentinelInterval> periodsMs) {
    this.workingDirectory = workingDirectory;
    this.periodsMs = periodsMs;
  }

  /** Returns whether a path (one char per byte), resolved in a directory, is an executable file. */
  static boolean canRun(File workingDirectory, String path) {
    File program = locate(workingDirectory, ByteStrings.decode(path));
    return program.isFile() && program.canExecute();
  }

  private static File locate(File workingDirectory, String path) {
    return path.startsWith("/")
        ? new File(path)
        : new File(workingDirectory.getAbsoluteFile(), path);
  }

  int running() {
    return running.size();
  }

  int queued() {
    return queued.size();
  }

  void add(String program, List<String> arguments, long nowMs) {
    if (queued.size() == MAX_QUEUED) {
      LOG.warn(
          "The script queue is full ({} scripts); dropping {}", MAX_QUEUED, queued.peek().command);
      queued.remove();
    }
    String path =
        canRun(workingDirectory, program)
            ? locate(workingDirectory, ByteStrings.decode(program)).getPath()
            : ByteStrings.decode(program);
    List<String> command =
        Stream.concat(Stream.of(path), arguments.stream().map(ByteStrings::decode)).toList();
    queued.add(new Job(command));
    tick(nowMs);
  }

  void tick(long nowMs) {
    running.removeIf(job -> job.hasFailed);
    for (Job job : running.stream().filter(each -> each.process != null).toList()) {
      if (!job.process.isAlive()) {
        running.remove(job);
        ended(job, nowMs);
      } else if (nowMs - job.atMs > periodsMs.applyAsLong(SentinelInterval.SCRIPT_MAX_RUNTIME)) {
        LOG.warn("Script {} timed out and is being killed", job.command);
        job.process.destroyForcibly();
      }
    }
    for (Job job : List.copyOf(queued)) {
      if (running.size() < MAX_RUNNING && job.atMs <= nowMs) {
        queued.remove(job);
        start(job, nowMs);
      }
    }
  }

  private void start(Job job, long nowMs) {
    job.process = null;
    job.atMs = nowMs;
    job.attempts++;
    running.add(job);
    starter.execute(() -> spawn(job));
  }

  private void spawn(Job job) {
    try {
      job.process =
          new ProcessBuilder(job.command)
              .directory(workingDirectory)
              .redirectErrorStream(true)
              .redirectOutput(ProcessBuilder.Redirect.DISCARD)
              .start();
      job.process.getOutputStream().close();
    } catch (IOException | RuntimeException e) {
      LOG.warn("Cannot run script {}: {}", job.command, e.getMessage());
      job.hasFailed = true;
    }
  }

  private void ended(Job job, long nowMs) {
    int status = job.process.exitValue();
    if (status == RETRY_EXIT_STATUS && job.attempts < MAX_ATTEMPTS && queued.size() < MAX_QUEUED) {
      job.atMs =
          nowMs + (periodsMs.applyAsLong(SentinelInterval.SCRIPT_RETRY_DELAY) << job.attempts - 1);
      queued.add(job);
    } else if (status != 0) {
      LOG.warn("Script {} exited with status {}", job.command, status);
    }
  }

  /** Writes the reply to SENTINEL PENDING-SCRIPTS. */
  void describe(long nowMs, ReplyBuffer out) {
    out.array(running.size() + queued.size());
    for (Job job : Stream.concat(running.stream(), queued.stream()).toList()) {
      boolean runs = running.contains(job);
      out.map(5);
      out.bulk("argv");
      out.array(job.command.size());
      job.command.forEach(out::bulk);
      out.bulk("flags");
      out.bulk(runs ? "running" : "scheduled");
      out.bulk("pid");
      out.bulkLong(runs && job.process != null ? job.process.pid() : 0);
      out.bulk(runs ? "run-time" : "run-delay");
      out.bulkLong(runs ? nowMs - job.atMs : Math.max(0, job.atMs - nowMs));
      out.bulk("retry-num");
      out.bulkLong(job.attempts);
    }
  }
}
