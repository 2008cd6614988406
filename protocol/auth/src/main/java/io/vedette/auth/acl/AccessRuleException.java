package io.vedette.auth.acl;

/** Thrown for an invalid ACL rule, with Redis's error message. */
public final class AccessRuleException extends Exception {
  private static final long serialVersionUID = 1;

  AccessRuleException(String message) {
    super(message, null, false, false);
  }
}
