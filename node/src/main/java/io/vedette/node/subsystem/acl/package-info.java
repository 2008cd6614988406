/**
 * Authentication and access control lists (ACL) on a shard copy: the AUTH, HELLO and ACL commands,
 * and the ACL file. Start with {@link io.vedette.node.subsystem.acl.AccessSubsystem}; {@link
 * io.vedette.node.subsystem.acl.UserFile} implements {@code aclfile}.
 */
package io.vedette.node.subsystem.acl;
