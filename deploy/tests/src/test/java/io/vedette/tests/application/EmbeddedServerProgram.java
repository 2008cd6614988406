package io.vedette.tests.application;

import static io.vedette.tests.process.Servers.TIMEOUT_MS;
import static io.vedette.tests.process.Servers.WAIT_TIMEOUT;
import static org.awaitility.Awaitility.await;

import io.vedette.node.Vedette;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.springframework.data.redis.connection.RedisStandaloneConfiguration;
import org.springframework.data.redis.connection.jedis.JedisClientConfiguration;
import org.springframework.data.redis.connection.jedis.JedisConnectionFactory;
import org.springframework.data.redis.connection.lettuce.LettuceConnectionFactory;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;

/** A test program that uses embedded servers and prints the results. */
final class EmbeddedServerProgram {
  private static final int STARTS = 100;
  private static final int LONG_VALUE = 3_000_000;

  private EmbeddedServerProgram() {}

  public static void main(String[] arguments) throws Exception {
    System.out.println(startOften());
    try (Vedette redis = Vedette.start()) {
      var place = new RedisStandaloneConfiguration(redis.host(), redis.port());
      var patient = JedisClientConfiguration.builder().readTimeout(WAIT_TIMEOUT).build();
      System.out.println(
          "Lettuce: "
              + SpringShop.open(
                  LettuceConnectionFactory.class, new LettuceConnectionFactory(place)));
      redis.flush();
      System.out.println(
          "Jedis: "
              + SpringShop.open(
                  JedisConnectionFactory.class, new JedisConnectionFactory(place, patient)));
      try (Jedis client = new Jedis(redis.host(), redis.port(), TIMEOUT_MS)) {
        client.set("long", "x".repeat(LONG_VALUE));
        client.append("long", "yz");
        System.out.println("long value: " + client.get("long").length());
        System.out.println("coroutine: " + coroutine(client));
      }
    }
  }

  private static String startOften() throws Exception {
    Path directory = Files.createTempDirectory("guests");
    System.setProperty("java.io.tmpdir", directory.toString());
    for (int i = 0; i < STARTS; i++) {
      try (Vedette redis = Vedette.start()) {
        redis.flush();
      }
    }
    // This fails if the server has left files behind.
    Files.delete(directory);
    await().atMost(WAIT_TIMEOUT).until(EmbeddedServerProgram::threads, List::isEmpty);
    return STARTS + " servers left no thread and no file";
  }

  /** Returns the threads that belong neither to the JVM nor to this program. */
  private static List<String> threads() {
    return Thread.getAllStackTraces().keySet().stream()
        // A thread that has just exited has no group.
        .filter(thread ->
            thread.getThreadGroup() instanceof ThreadGroup group
                && !group.getName().equals("system"))
        .map(Thread::getName)
        .filter(name -> !name.matches("main|Common-Cleaner|awaitility.*"))
        .toList();
  }

  private static String coroutine(Jedis client) {
    try {
      return String.valueOf(client.eval("return coroutine.wrap(function() return 7 end)()"));
    } catch (JedisDataException e) {
      return e.getMessage();
    }
  }
}
