/** ACL: the users of a copy, their rules, and what they were refused. */
package io.vedette.node.subsystem.acl;
