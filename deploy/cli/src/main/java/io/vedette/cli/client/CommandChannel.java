package io.vedette.cli.client;

import io.vedette.cluster.client.Reply;
import java.util.List;

/** Somebody who executes commands. Texts have one char a byte. */
@FunctionalInterface
public interface CommandChannel {
  /** Has all commands executed in a database, in their order; replies may be errors. */
  List<Reply> ask(int database, List<List<String>> commands);
}
