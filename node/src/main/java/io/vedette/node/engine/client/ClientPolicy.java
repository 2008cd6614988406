package io.vedette.node.engine.client;

import io.vedette.auth.login.LoginDirectives;
import io.vedette.store.client.OutputLimits;

/** The current client settings. Confined to the shard's thread. */
public final class ClientPolicy {
  /** {@code maxclients}. */
  public int maxClients = LoginDirectives.MAXCLIENTS.defaultValue();

  /** {@code timeout} in milliseconds; 0 disables it. */
  public long timeoutMs;

  /** {@code protected-mode}: rejects remote clients if no password is set. */
  public boolean protectedMode;

  /** {@code client-output-buffer-limit}. */
  public OutputLimits outputLimits = OutputLimits.DEFAULT;
}
