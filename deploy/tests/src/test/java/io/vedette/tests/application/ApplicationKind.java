package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.vedette.tests.process.RealTools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The test applications. */
enum ApplicationKind {
  /** Optimistic transactions and pipelines, with redis-py. */
  MARKETPLACE(60) {
    @Override
    Application start(ApplicationDatabase database) {
      return python("marketplace.py", portAndPrefix(database));
    }
  },
  /** Writes that are verified on a replica and on its disk, with redis-py. */
  VERIFIED_WRITES(4) {
    @Override
    Application start(ApplicationDatabase database) {
      List<String> arguments = new ArrayList<>(List.of(database.prefix()));
      arguments.addAll(database.copies());
      return python("verified_writes.py", arguments);
    }
  },
  /** Blocking moves between lists, with Jedis. */
  JOB_QUEUE(60) {
    @Override
    Application start(ApplicationDatabase database) {
      return JobQueue.start(database);
    }
  },
  /** A sorted set and its ranks, with ioredis. */
  LEADERBOARD(60) {
    @Override
    Application start(ApplicationDatabase database) {
      Path file = JavaScript.program("leaderboard.js");
      return program(List.of("node", file.toString()), portAndPrefix(database));
    }
  },
  /** A stream, its group, and consumers that take over from each other, with Lettuce. */
  ORDER_STREAM(60) {
    @Override
    Application start(ApplicationDatabase database) {
      return OrderStream.start(database);
    }
  },
  /** A queue whose every step is a script, with BullMQ. */
  MAILS(30) {
    @Override
    Application start(ApplicationDatabase database) {
      Path file = JavaScript.program("mails.js");
      return program(List.of("node", file.toString()), portAndPrefix(database));
    }

    @Override
    boolean isOnAllShards() {
      return true;
    }
  },
  /** A script-based queue, with Bull. */
  THUMBNAILS(30) {
    @Override
    Application start(ApplicationDatabase database) {
      Path file = JavaScript.program("thumbnails.js");
      return program(List.of("node", file.toString()), portAndPrefix(database));
    }

    @Override
    boolean isOnAllShards() {
      return true;
    }
  },
  /** A script-based lock, with Redisson. */
  SHARED_TILL(30) {
    @Override
    Application start(ApplicationDatabase database) {
      return SharedLockApplication.start(database);
    }
  };

  private final int part;

  /**
   * @param part the number of work items that {@link #awaitPart} waits for
   */
  ApplicationKind(int part) {
    this.part = part;
  }

  /** Starts it; the running test is skipped where its client library is not installed. */
  abstract Application start(ApplicationDatabase database);

  /** Whether its keys need not be on one shard. */
  boolean isOnAllShards() {
    return false;
  }

  /** Waits until the application has completed another batch of work. */
  void awaitPart(Application application) {
    long enough = application.progress() + part;
    await()
        .alias(name() + " goes on")
        .atMost(WAIT_TIMEOUT)
        .until(() -> application.progress() >= enough);
  }

  Application python(String script, List<String> arguments) {
    RealTools.requirePythonRedis();
    // -B keeps Python from writing bytecode files next to the sources.
    Path file = JavaScript.resources().resolve(script);
    return program(List.of(RealTools.PYTHON, "-B", file.toString()), arguments);
  }

  Application program(List<String> start, List<String> arguments) {
    List<String> command = new ArrayList<>(start);
    command.addAll(arguments);
    return ApplicationProgram.start(name(), command);
  }

  private static List<String> portAndPrefix(ApplicationDatabase database) {
    return List.of(Integer.toString(database.at().port()), database.prefix());
  }
}
