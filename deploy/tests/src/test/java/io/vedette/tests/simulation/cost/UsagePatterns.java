package io.vedette.tests.simulation.cost;

import static org.assertj.core.api.Assertions.assertThat;

import io.vedette.client.Reply;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Defines the rows of the cost table. The hash tags b, c and a are on the first, second and third
 * of three shards.
 */
final class UsagePatterns {
  private static final int PIPELINE_LENGTH = 6;
  private static final List<String> TAGS = List.of("{b}", "{c}", "{a}");
  private static final String BODY = "x".repeat(200);

  // In these templates, @ is a name that changes its shard with each repetition, and % is a name on
  // the next shard.
  private static final String SET = "SET text:@ value";
  private static final String GET = "GET text:@";
  private static final String MGET = "MGET text:@ text:%";
  private static final String EVALSHA = PatternScript.INCREMENT.evalSha("1 count:@");
  private static final String FCALL = "FCALL increment 1 count:@";
  private static final String PUBLISH = "PUBLISH news:% text";
  private static final String MULTI = "MULTI|INCR count:@|EXPIRE count:@ 86400|EXEC";

  private UsagePatterns() {}

  static List<UsagePattern> all() {
    List<UsagePattern> all = new ArrayList<>();
    all.addAll(aloneAndPipelined("SET", SET));
    all.addAll(aloneAndPipelined("GET", GET));
    all.addAll(aloneAndPipelined("MGET", MGET));
    all.addAll(aloneAndPipelined("EVALSHA", EVALSHA));
    all.addAll(aloneAndPipelined("FCALL", FCALL));
    all.addAll(aloneAndPipelined("PUBLISH", PUBLISH));
    // These come first, because the proxy remembers that a script has needed a coordinator.
    all.addAll(
        aloneAndPipelined(
            "MULTI with a plain channel", "MULTI|INCR count:@|PUBLISH news text|EXEC"));
    all.addAll(
        aloneAndPipelined(
            "EVALSHA with a plain channel", PatternScript.NOTIFY.evalSha("1 count:@ news")));
    all.addAll(aloneAndPipelined("MULTI", MULTI));
    all.addAll(aloneAndPipelined("MULTI on two keys", "MULTI|INCR count:@|INCR count:%|EXEC"));
    all.addAll(
        aloneAndPipelined(
            "EVALSHA on two keys", PatternScript.TRANSFER.evalSha("2 count:@ count:%")));
    all.addAll(
        aloneAndPipelined("MULTI that publishes", "MULTI|INCR count:@|" + PUBLISH + "|EXEC"));
    all.addAll(
        aloneAndPipelined(
            "EVALSHA that publishes", PatternScript.NOTIFY.evalSha("1 count:@ news:%")));
    all.add(pipelined("PUBLISH to one channel", "PUBLISH news text"));
    all.add(pipelined("PUBLISH to two plain channels", "PUBLISH b text", "PUBLISH c text"));
    all.add(pipelined("SET, MGET", SET, MGET));
    all.add(pipelined("SET, EVALSHA", SET, EVALSHA));
    all.add(pipelined("SET, FCALL", SET, FCALL));
    all.add(pipelined("SET, PUBLISH", SET, PUBLISH));
    all.add(pipelined("SET, MULTI", SET, MULTI));
    all.add(pipelined("all six in turn", SET, MGET, EVALSHA, FCALL, PUBLISH, MULTI));
    all.addAll(
        List.of(
            scriptedQueue(),
            listQueue(),
            stream(),
            session(),
            lock(),
            takenLock(),
            emptyQueue(),
            market(),
            chat(),
            connect()));
    return all;
  }

  private static List<UsagePattern> aloneAndPipelined(String name, String template) {
    return List.of(repeated(name, 1, template), pipelined(name, template));
  }

  private static UsagePattern pipelined(String name, String... templates) {
    return repeated(PIPELINE_LENGTH + " x " + name, PIPELINE_LENGTH, String.join("|", templates));
  }

  private static UsagePattern repeated(String name, int count, String template) {
    String[] lines =
        IntStream.range(0, count)
            .mapToObj(i -> template.replace("@", taggedName(i)).replace("%", taggedName(i + 1)))
            .flatMap(commands -> Stream.of(commands.split("\\|")))
            .toArray(String[]::new);
    return new UsagePattern(name, clients -> clients.application().call(lines));
  }

  private static String taggedName(int number) {
    return TAGS.get(number % TAGS.size()) + number;
  }

  private static UsagePattern scriptedQueue() {
    return new UsagePattern(
        "job in a queue like BullMQ's",
        clients -> clients.worker().send("DEL mail:id", "BZPOPMIN mail:marker 5"),
        clients -> {
          clients
              .application()
              .send(
                  PatternScript.ADD_JOB.evalSha(
                      "4 mail:id mail:wait mail:marker mail:events mail: " + BODY));
          assertThat(clients.worker().await().items()).isNotEmpty();
          Reply job =
              clients
                  .worker()
                  .call(
                      PatternScript.TAKE_JOB.evalSha("3 mail:wait mail:active mail:events mail:"));
          assertThat(job.text()).isEqualTo(BODY);
          clients
              .worker()
              .call(
                  PatternScript.FINISH_JOB.evalSha(
                      "3 mail:active mail:completed mail:events mail: 1"));
          clients.application().await();
        });
  }

  private static UsagePattern listQueue() {
    return new UsagePattern(
        "job for BRPOP on three lists",
        clients -> clients.worker().send("BRPOP {b}critical {c}default {a}low 2"),
        clients -> {
          clients.application().call("SADD queues default", "LPUSH {c}default " + BODY);
          assertThat(clients.worker().await().items()).contains(new Reply.Text(BODY));
        });
  }

  private static UsagePattern stream() {
    return new UsagePattern(
        "XADD, XREADGROUP, XACK",
        clients -> {
          clients.worker().call("DEL events", "XGROUP CREATE events g $ MKSTREAM");
          clients.worker().send("XREADGROUP GROUP g c COUNT 10 BLOCK 0 STREAMS events >");
        },
        clients -> {
          Reply id = clients.application().call("XADD events MAXLEN ~ 1000 * body " + BODY);
          clients.worker().await();
          assertThat(clients.worker().call("XACK events g " + id.text()).text()).isEqualTo("1");
        });
  }

  private static UsagePattern session() {
    return new UsagePattern(
        "read and renew a session",
        clients -> {
          clients.application().call("GET session");
          clients.application().call("SET session " + BODY.repeat(10) + " EX 86400");
        });
  }

  private static UsagePattern lock() {
    return new UsagePattern(
        "take and release a lock",
        clients -> {
          clients.application().call("SET lock mine NX PX 30000");
          assertThat(clients.application().call(PatternScript.UNLOCK.eval("1 lock mine")).text())
              .isEqualTo("1");
        });
  }

  private static UsagePattern takenLock() {
    return new UsagePattern(
        "SET NX that fails",
        clients -> clients.worker().call("SET taken theirs"),
        clients -> clients.application().call("SET taken mine NX PX 30000"));
  }

  private static UsagePattern emptyQueue() {
    return new UsagePattern(
        "poll an empty queue in four ways",
        clients ->
            clients
                .application()
                .call(
                    PatternScript.POLL.evalSha("1 {b}due"),
                    "RPOP {b}jobs",
                    "MULTI",
                    "ZPOPMIN {b}due",
                    "EXEC",
                    "ZREMRANGEBYSCORE {b}due 0 1"));
  }

  private static UsagePattern market() {
    return new UsagePattern(
        "WATCH, HGET, MULTI on two keys",
        clients -> {
          clients.application().call("WATCH {b}buyer");
          clients.application().call("HGET {b}buyer funds");
          Reply result =
              clients
                  .application()
                  .call("MULTI", "HINCRBY {b}buyer funds -1", "HINCRBY {a}seller funds 1", "EXEC");
          assertThat(result.items()).hasSize(2);
        });
  }

  private static UsagePattern chat() {
    UsagePattern posts =
        pipelined("INCR, PUBLISH to a subscriber", "INCR seen:@", "PUBLISH room:% text");
    return new UsagePattern(
        posts.name(),
        clients -> clients.worker().call("PSUBSCRIBE room:*"),
        clients -> {
          clients.worker().expectMessages(PIPELINE_LENGTH);
          posts.action().accept(clients);
          clients.worker().await();
        });
  }

  private static UsagePattern connect() {
    return new UsagePattern(
        "connect, GET, close",
        clients -> {
          try (PatternClients.Client client = clients.connect()) {
            client.call("GET missing");
          }
        });
  }
}
