package io.vedette.http;

import io.vedette.auth.acl.User;
import java.util.Map;
import java.util.Optional;

/**
 * What somebody asks.
 *
 * @param path without its parameters
 * @param parameters of the query; the last of each name
 * @param body empty unless something was posted
 * @param isReader whether it may see more than whether the process is well
 * @param user whose rights it has: the one it logged in as, or from this machine the user {@code
 *     default} while that one needs no password
 */
public record WebRequest(
    String path,
    Map<String, String> parameters,
    byte[] body,
    boolean isReader,
    Optional<User> user) {}
