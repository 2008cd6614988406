package io.vedette.cli.command;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;

/** Asks the operator before a step that can lose data. */
final class Confirmation {
  private Confirmation() {}

  /** Returns whether the operator agrees, and otherwise prints that nothing was changed. */
  static boolean ask() throws IOException {
    System.out.print("Type 'yes' to proceed: ");
    System.out.flush();
    String answer =
        new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)).readLine();
    System.out.println();
    boolean agrees = answer != null && answer.strip().equalsIgnoreCase("yes");
    if (!agrees) {
      System.out.println("Nothing was changed. To proceed without this question, use --yes.");
    }
    return agrees;
  }
}
