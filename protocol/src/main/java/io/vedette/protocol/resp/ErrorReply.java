package io.vedette.protocol.resp;

/**
 * An error reply as an exception. The message starts with the error prefix. It has no stack trace,
 * because it does not indicate a bug.
 */
public class ErrorReply extends RuntimeException {
  private static final long serialVersionUID = 1L;

  public ErrorReply(String codeAndText) {
    super(codeAndText, null, false, false);
  }
}
