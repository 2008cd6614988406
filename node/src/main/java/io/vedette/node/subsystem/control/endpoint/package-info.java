/** The addresses that a node reports to Redis Cluster clients. */
package io.vedette.node.subsystem.control.endpoint;
