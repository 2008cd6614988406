/** Keys and values as a copy is told to keep them. */
package io.vedette.node.subsystem.keyspace;
