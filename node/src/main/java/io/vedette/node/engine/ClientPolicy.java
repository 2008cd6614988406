package io.vedette.node.engine;

/** The current client settings, with Redis's defaults. Confined to the shard's thread. */
public final class ClientPolicy {
  /** {@code maxclients}. */
  public int maxClients = 10_000;

  /** {@code timeout} in milliseconds; 0: idle clients stay. */
  public long timeoutMs;

  /** {@code protected-mode}: without a password, clients of other machines are turned away. */
  public boolean protectedMode = true;

  /** {@code client-output-buffer-limit}. */
  public OutputLimits outputLimits = OutputLimits.DEFAULT;
}
