package io.vedette.node.proxy.script;

import io.vedette.store.script.ScriptAccess;

/** The masters' statement of what a function can use. A call keeps it until it is answered. */
public final class FunctionProof {
  private final ScriptAccess access;
  private boolean isRevoked;

  FunctionProof(ScriptAccess access) {
    this.access = access;
  }

  ScriptAccess access() {
    return access;
  }

  /** Whether a master may have other code under the function's name, which can use more. */
  public boolean isRevoked() {
    return isRevoked;
  }

  void revoke() {
    isRevoked = true;
  }
}
