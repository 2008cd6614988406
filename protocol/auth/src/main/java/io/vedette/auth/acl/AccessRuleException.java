package io.vedette.auth.acl;

/** A rule that cannot be applied; the message says why in Redis's words. */
public final class AccessRuleException extends Exception {
  private static final long serialVersionUID = 1;

  AccessRuleException(String message) {
    super(message, null, false, false);
  }
}
