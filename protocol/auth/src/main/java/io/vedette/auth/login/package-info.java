/**
 * Who clients are and what they may do, told and asked in the same words at every port: {@code
 * AUTH}, {@code HELLO}, {@code CLIENT} and {@code ACL} as copies, proxies and sentinels answer
 * them. Pure: a port brings the command, the client and the time.
 *
 * <p>{@link io.vedette.auth.login.ClientState} is the client, {@link
 * io.vedette.auth.login.Authenticator} knows who may log in, and {@link
 * io.vedette.auth.login.AccessGuard} asks the client's user for each command.
 */
package io.vedette.auth.login;
