package io.vedette.http;

import io.vedette.auth.acl.User;
import java.util.Map;
import java.util.Optional;

/**
 * An HTTP request and the permissions of its sender.
 *
 * @param path the path without the query string
 * @param parameters the query parameters; the last value of a repeated name wins
 * @param body the body of a POST request; otherwise empty
 * @param isReader whether the sender may see more than the health status
 * @param user the user whose permissions apply: the one that logged in or, for a local request,
 *     {@code default} if that user needs no password
 */
public record WebRequest(
    String path,
    Map<String, String> parameters,
    byte[] body,
    boolean isReader,
    Optional<User> user) {}
