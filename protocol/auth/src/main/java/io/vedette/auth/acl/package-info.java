/**
 * Redis access control lists (ACL): users and their permissions, as defined by the rules of {@code
 * ACL SETUSER}. The package does no I/O. A {@link io.vedette.auth.acl.User} is immutable, so every
 * change creates a new one.
 *
 * <p>Start with {@link io.vedette.auth.acl.User} and {@link io.vedette.auth.acl.AclSelector}, which
 * check whether a command is allowed. {@link io.vedette.auth.acl.UserRules} applies rules to a
 * user, {@link io.vedette.auth.acl.Users} holds the users of a server, and {@link
 * io.vedette.auth.acl.DenialLog} backs {@code ACL LOG}.
 *
 * <p>Strings hold one byte per char (ISO 8859-1), like other text read from sockets and files.
 */
package io.vedette.auth.acl;
