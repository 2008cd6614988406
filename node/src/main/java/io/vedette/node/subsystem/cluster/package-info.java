/** A copy as a node of Redis Cluster: what its clients ask it to find their way. */
package io.vedette.node.subsystem.cluster;
