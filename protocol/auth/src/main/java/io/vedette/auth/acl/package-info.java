/**
 * Users and what they may do, by the rules of {@code ACL SETUSER}. Pure and immutable: whoever asks
 * brings the command, and every change makes a new {@link User}.
 *
 * <p>Texts hold one byte a char, as everywhere between a socket and a file.
 */
package io.vedette.auth.acl;
