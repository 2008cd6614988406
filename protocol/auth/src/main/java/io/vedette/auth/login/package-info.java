/**
 * Authentication, authorization and client management: {@code AUTH}, {@code HELLO}, {@code CLIENT}
 * and {@code ACL}. Shard copies, proxies and sentinels share this code, so they reply identically.
 * The package does no I/O; the caller supplies the command, the client and the time.
 *
 * <p>Start with {@link io.vedette.auth.login.ClientState}, the state of one connection. {@link
 * io.vedette.auth.login.Login} handles {@code AUTH} and {@code HELLO}, {@link
 * io.vedette.auth.login.Authenticator} verifies passwords, and {@link
 * io.vedette.auth.login.AccessGuard} checks each command against the user's permissions.
 */
package io.vedette.auth.login;
