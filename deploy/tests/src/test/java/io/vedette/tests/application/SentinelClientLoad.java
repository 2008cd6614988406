package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.lettuce.core.ReadFrom;
import io.lettuce.core.RedisClient;
import io.lettuce.core.RedisURI;
import io.lettuce.core.api.sync.RedisCommands;
import io.lettuce.core.codec.StringCodec;
import io.lettuce.core.masterreplica.MasterReplica;
import io.lettuce.core.masterreplica.StatefulRedisMasterReplicaConnection;
import io.vedette.client.Address;
import io.vedette.client.Reply;
import io.vedette.client.RespClient;
import io.vedette.tests.process.RealTools;
import java.io.IOException;
import java.nio.file.Path;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.LongStream;
import org.redisson.Redisson;
import org.redisson.api.RedissonClient;
import org.redisson.config.Config;

/**
 * Runs five Sentinel client libraries with their default options. Each writes numbered keys to the
 * master, and reads them back from a replica. It repeats a key after an error, and fails if a
 * written key is missing.
 */
final class SentinelClientLoad implements AutoCloseable {
  private static final String VALUE = "written";
  private static final int KEYS_PER_STEP = 3;

  /** A running library, whose name is the prefix of its keys. */
  private record Library(String name, LongSupplier keys, Supplier<String> errors) {}

  private final String database;
  private final List<Address> sentinels;
  private final List<Library> libraries = new ArrayList<>();
  private final List<Runnable> cleanups = new ArrayList<>();
  private final ApplicationThreads threads = new ApplicationThreads();

  SentinelClientLoad(String database, List<Address> sentinels) {
    this.database = database;
    this.sentinels = sentinels;
  }

  void start() {
    Path programs = JavaScript.resources().resolve("sentinel");
    String includes =
        "include_path=/usr/share/php:"
            + RealTools.cacheDirectory("predis").resolve("root/usr/share/php");
    RealTools.requireLibrary(
        "php-predis", "php", "-d", includes, "-r", "require 'Predis/Autoloader.php';");
    RealTools.requireLibrary("ruby-redis", "ruby", "-e", "require 'redis'");
    startProgram("ioredis", "node", JavaScript.program("sentinel/ioredis.js").toString());
    startProgram("predis", "php", "-d", includes, programs.resolve("predis.php").toString());
    startProgram("redis-rb", "ruby", programs.resolve("redis_rb.rb").toString());
    startLettuce();
    startRedisson();
  }

  private void startProgram(String name, String... start) {
    List<String> command = new ArrayList<>(List.of(start));
    command.addAll(List.of(name, database));
    sentinels.forEach(at -> command.add(Integer.toString(at.port())));
    ApplicationProgram program = ApplicationProgram.start(name, command);
    cleanups.add(program::close);
    libraries.add(new Library(name, program::progress, program::said));
  }

  private void startLettuce() {
    RedisURI.Builder uri = RedisURI.builder().withSentinelMasterId(database);
    sentinels.forEach(at -> uri.withSentinel(at.host(), at.port()));
    RedisClient client = RedisClient.create();
    cleanups.add(client::close);
    RedisCommands<String, String> master = connect(() -> client.connect(uri.build())).sync();
    StatefulRedisMasterReplicaConnection<String, String> replicas =
        connect(() -> MasterReplica.connect(client, StringCodec.UTF8, uri.build()));
    cleanups.add(replicas::close);
    replicas.setReadFrom(ReadFrom.REPLICA);
    startThread("lettuce", master::set, replicas.sync()::get);
  }

  /** Redisson reads from replicas by default. */
  private void startRedisson() {
    Config config = new Config();
    config
        .useSentinelServers()
        .setMasterName(database)
        .addSentinelAddress(sentinels.stream().map(at -> "redis://" + at).toArray(String[]::new));
    RedissonClient client = connect(() -> Redisson.create(config));
    cleanups.add(client::shutdown);
    startThread(
        "redisson",
        (key, value) -> client.getBucket(key).set(value),
        key -> client.<String>getBucket(key).get());
  }

  /** The default timeouts can expire on a busy machine. */
  private static <T> T connect(Callable<T> attempt) {
    return await()
        .atMost(WAIT_TIMEOUT)
        .dontCatchUncaughtExceptions()
        .ignoreExceptions()
        .until(attempt, Objects::nonNull);
  }

  private void startThread(String name, BiConsumer<String, String> set, UnaryOperator<String> get) {
    AtomicLong keys = new AtomicLong();
    AtomicReference<String> lastError = new AtomicReference<>("");
    libraries.add(new Library(name, keys::get, lastError::get));
    threads.repeat(
        name,
        () -> {
          String key = name + keys.get();
          try {
            set.accept(key, VALUE);
            assertThat(get.apply(key)).as(key).isEqualTo(VALUE);
            keys.incrementAndGet();
          } catch (RuntimeException e) {
            lastError.set(e.toString());
          }
        });
  }

  /** Waits until every library has written and read further keys. */
  void awaitProgress(String when) {
    Map<Library, Long> before = new LinkedHashMap<>();
    libraries.forEach(it -> before.put(it, it.keys.getAsLong()));
    await()
        .atMost(WAIT_TIMEOUT)
        .dontCatchUncaughtExceptions()
        .untilAsserted(() -> {
          threads.check();
          before.forEach((it, keys) ->
              assertThat(it.keys.getAsLong())
                  .as("keys of %s %s; its errors: %s", it.name, when, it.errors.get())
                  .isGreaterThan(keys + KEYS_PER_STEP));
        });
    System.out.println(LocalTime.now(ZoneOffset.UTC) + " all Sentinel clients work " + when);
  }

  void assertNoWriteIsLost(RespClient client) throws IOException {
    for (Library library : libraries) {
      long keys = library.keys.getAsLong();
      List<String> exists = new ArrayList<>(List.of("EXISTS"));
      LongStream.range(0, keys).forEach(number -> exists.add(library.name + number));
      assertThat(client.require(exists.toArray(String[]::new)))
          .as(library.name)
          .isEqualTo(new Reply.Number(keys));
      System.out.println(
          library.name
              + ": "
              + keys
              + " keys; errors: "
              + library.errors.get().lines().distinct().toList());
    }
  }

  @Override
  public void close() {
    threads.abandon();
    cleanups.reversed().forEach(Runnable::run);
  }
}
