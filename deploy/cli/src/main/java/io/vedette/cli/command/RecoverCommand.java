package io.vedette.cli.command;

import io.vedette.cluster.Timeout;
import io.vedette.cluster.option.ClusterSelection;
import io.vedette.cluster.view.RecoveryClient;
import io.vedette.cluster.view.SentinelGroupClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** The {@code recover} command: unblocks a cluster that waits for permanently lost data. */
@Command(
    name = "recover",
    description =
        "Recover a cluster that cannot heal itself. Shows what each copy and sentinel holds and"
            + " what each choice would lose, and asks before it changes anything.")
final class RecoverCommand implements Callable<Integer> {
  private static final int NOT_RECOVERED = 1;

  @Option(
      names = "--promote",
      paramLabel = "SHARD=NODE",
      description = "Promote this copy instead of the running copy with the newest data.")
  private Map<String, String> choices = new LinkedHashMap<>();

  @Option(names = "--yes", description = "Do not ask for confirmation.")
  private boolean isConfirmed;

  @Option(
      names = "--acknowledge",
      description = "Only clear the reports of data loss that 'status' shows.")
  private boolean acknowledges;

  @Option(
      names = "--forget-sentinels",
      description =
          "Make the running sentinels the only voting sentinels, because a majority of the sentinels is lost for good.")
  private boolean forgetsSentinels;

  @Option(
      names = "--timeout",
      paramLabel = "SECONDS",
      description = "Timeout of each step in seconds (default: ${DEFAULT-VALUE}).")
  private int timeoutSeconds = 120;

  @Mixin private ClusterSelection cluster;

  @Override
  public Integer call() throws IOException {
    RecoveryClient client =
        new RecoveryClient(
            cluster.inventory(), Duration.ofSeconds(timeoutSeconds), System.out::println);
    RecoveryClient.Survey survey = client.survey();
    if (acknowledges) {
      return acknowledge(client, survey.recovery().dataLosses());
    }
    if (forgetsSentinels) {
      return forgetSentinels();
    }
    RecoveryPlan plan = new RecoveryPlan(survey, choices);
    System.out.println(plan.text());
    if (plan.steps().isEmpty()) {
      System.out.println(plan.conclusion());
      return plan.isBlocked() ? NOT_RECOVERED : 0;
    }
    System.out.println("A node that can be started again loses nothing. Otherwise, this will:");
    plan.steps().forEach(step -> System.out.println("  " + step.text()));
    if (!isConfirmed && !Confirmation.ask()) {
      return NOT_RECOVERED;
    }
    for (RecoveryPlan.Step step : plan.steps()) {
      client.run(step.arguments(), step.isDone());
      System.out.println("done: " + step.text());
    }
    System.out.println("Run 'vedette status' to see what is still missing.");
    return plan.isBlocked() ? NOT_RECOVERED : 0;
  }

  private int forgetSentinels() throws IOException {
    SentinelGroupClient sentinels =
        new SentinelGroupClient(
            cluster.inventory(), Timeout.ofSeconds(timeoutSeconds), System.out::println);
    if (sentinels.group().hasMajority()) {
      System.out.println(
          "A majority of the sentinels is running. Remove the others with 'vedette leave'.");
      return 0;
    }
    System.out.println(
        "This makes the running sentinels the only voting sentinels. If the others are only cut off, or start"
            + " again with their directories, a shard can get two masters and lose writes."
            + " So can nodes that are cut off and still run: stop them first.");
    if (!isConfirmed && !Confirmation.ask()) {
      return NOT_RECOVERED;
    }
    sentinels.forgetStopped();
    System.out.println(JoinCommand.describe(sentinels.group()));
    return 0;
  }

  private static int acknowledge(RecoveryClient client, List<String> losses) {
    client.run(
        List.of("ACKNOWLEDGE"), now -> Collections.disjoint(now.recovery().dataLosses(), losses));
    losses.forEach(loss -> System.out.println("acknowledged: " + loss));
    if (losses.isEmpty()) {
      System.out.println("No data loss is recorded.");
    }
    return 0;
  }
}
