package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;

import io.vedette.client.Address;
import io.vedette.cluster.process.ExternalProgram;
import io.vedette.tests.process.RealTools;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Third-party libraries that rely on Lua scripts, each used in its typical way. */
enum ScriptedApplication {
  BULLMQ("child 3, delayed 1, flaky 3, parent 1, plain 20, tick 3, urgent 1") {
    @Override
    String run(Address at) {
      return javaScript("scripted/bullmq.js", at);
    }
  },
  BULL("delayed 1, flaky 3, plain 20, tick 2, urgent 1") {
    @Override
    String run(Address at) {
      return javaScript("scripted/bull.js", at);
    }
  },
  REDLOCK("20 turns") {
    @Override
    String run(Address at) {
      return javaScript("scripted/redlock.js", at);
    }
  },
  RATE_LIMITER_FLEXIBLE("50 let in, 70 refused") {
    @Override
    String run(Address at) {
      return javaScript("scripted/rate-limiter.js", at);
    }
  },
  CELERY("10 sums, 2 retries, later 3, survived") {
    @Override
    String run(Address at) {
      RealTools.requireLibrary("python3-celery", RealTools.PYTHON, "-c", "import celery");
      return program(at, RealTools.PYTHON, "-B", file("celery_jobs.py"));
    }
  },
  SIDEKIQ("later 0, later 1, later 2, later 3, later 4, retried") {
    @Override
    String run(Address at) {
      RealTools.requireLibrary("ruby-sidekiq", "ruby", "-e", "require 'sidekiq'");
      return program(at, "ruby", file("sidekiq_jobs.rb"));
    }
  },
  LARAVEL("abandoned at 2, ann at 1, bob at 2, cid at 1; 3 throttled, one in the funnel") {
    @Override
    String run(Address at) {
      RealTools.requireLibrary("php-illuminate-queue", "php", "-r", LARAVEL_PARTS);
      return program(at, "php", file("laravel_jobs.php"));
    }
  },
  REDISSON("10 turns, 5 of 8 let in") {
    @Override
    String run(Address at) throws Exception {
      return RedissonObjects.use(at);
    }
  },
  SPRING("10 turns told, 10 tried") {
    @Override
    String run(Address at) throws Exception {
      return SpringLocks.use(at);
    }
  };

  private static final String LARAVEL_PARTS =
      "foreach (['Redis', 'Queue', 'Cache', 'Events', 'Config', 'Bus'] as $part)"
          + " require \"Illuminate/$part/autoload.php\"; new Redis;";

  private final String prints;

  ScriptedApplication(String prints) {
    this.prints = prints;
  }

  /** Returns the expected output of a successful run. */
  String prints() {
    return prints;
  }

  /** Runs the application and returns its final output. */
  abstract String run(Address at) throws Exception;

  private static String javaScript(String file, Address at) {
    return program(at, "node", JavaScript.program(file).toString());
  }

  private static String file(String name) {
    Path directory = JavaScript.resources().resolve("scripted");
    return directory.resolve(name).toString();
  }

  private static String program(Address at, String... command) {
    List<String> whole = new ArrayList<>(List.of(command));
    whole.add(Integer.toString(at.port()));
    ExternalProgram.Output output = ExternalProgram.run(whole, WAIT_TIMEOUT);
    String text = output.text().strip();
    return output.status() == 0 ? text.lines().reduce("", (before, last) -> last) : text;
  }
}
