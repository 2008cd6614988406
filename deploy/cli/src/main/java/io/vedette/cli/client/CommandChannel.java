package io.vedette.cli.client;

import io.vedette.client.Reply;
import java.util.List;

/**
 * Executes a batch of commands on a server and returns the replies. Strings hold one byte per char.
 */
@FunctionalInterface
public interface CommandChannel {
  /** Executes the commands in order. Replies may be errors. */
  List<Reply> ask(int database, List<List<String>> commands);
}
