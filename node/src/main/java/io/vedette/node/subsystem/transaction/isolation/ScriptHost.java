package io.vedette.node.subsystem.transaction.isolation;

import io.vedette.protocol.command.CommandFlag;
import io.vedette.protocol.command.CommandSpec;
import java.util.function.Predicate;

/** The cross-shard transaction in which a script runs. It executes the script's commands. */
public interface ScriptHost {

  /** What a script does with the reply to a command. */
  enum ReplyUse {
    USED,

    /** The script discards the reply, but an error reply would abort the script. */
    ONLY_ERROR,
    UNUSED
  }

  /** Guesses the commands that a script will issue after the current one. */
  interface Predictor {

    /**
     * Returns how many of the script's commands a prediction has to replay; negative if it cannot.
     */
    int replayedCommands();

    /** Passes commands to the consumer until it returns false. */
    void predict(Predicate<TransactionCommand> consumer);
  }

  /** Whether a command must go to {@link #call}. Others use no keys, and run as in any script. */
  static boolean handles(CommandSpec spec) {
    return !spec.keySpecs().isEmpty() || spec.isForAllKeys() || spec.has(CommandFlag.PUBLISHES);
  }

  /**
   * Executes a command. The script may be paused in the meantime.
   *
   * @return the reply; null if the script does not need it, or if the transaction is aborted
   */
  byte[] call(TransactionCommand command, ReplyUse use, Predictor predictor);

  /** Notes that the script calls TIME. */
  void onTimeRead();

  /** Lets the shard serve other clients during a long script. */
  void yieldThread();

  /** Aborts the attempt. The next attempt answers the running script with an error. */
  void kill();

  /** Whether the script must stop at once, because the attempt has ended. */
  boolean isAborted();
}
