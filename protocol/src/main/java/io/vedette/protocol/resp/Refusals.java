package io.vedette.protocol.resp;

/** The refusals with Redis's own text that several components return. */
public final class Refusals {
  public static final Refusal NO_AUTH = Refusal.of(ErrorCode.NOAUTH, "Authentication required.");

  /** Refuses a command that may allocate memory while {@code maxmemory} is exceeded. */
  public static final Refusal OUT_OF_MEMORY =
      Refusal.of(ErrorCode.OOM, "command not allowed when used memory > 'maxmemory'.");

  public static final Refusal NO_REPLICAS =
      Refusal.of(ErrorCode.NOREPLICAS, "Not enough good replicas to write.");

  public static final Refusal READ_ONLY_REPLICA =
      Refusal.of(ErrorCode.READONLY, "You can't write against a read only replica.");

  /** Refuses or ends a wait for a local fsync while the append-only file is disabled. */
  public static final Refusal WAITAOF_WITHOUT_AOF =
      Refusal.of(
          ErrorCode.ERR, "WAITAOF cannot be used when numlocal is set but appendonly is disabled.");

  private Refusals() {}

  public static Refusal wrongArity(String lowerCaseName) {
    return Refusal.of(
        ErrorCode.ERR, "wrong number of arguments for '" + lowerCaseName + "' command");
  }
}
