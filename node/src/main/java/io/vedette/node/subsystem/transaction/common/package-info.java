/** What the coordinator and the participant of one shard share. */
package io.vedette.node.subsystem.transaction.common;
