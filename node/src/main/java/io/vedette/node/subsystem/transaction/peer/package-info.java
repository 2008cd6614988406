/** The connections between the masters of different shards. */
package io.vedette.node.subsystem.transaction.peer;
