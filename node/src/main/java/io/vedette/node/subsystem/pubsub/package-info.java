/** Publish and subscribe at a copy: its commands, and delivery to its own clients. */
package io.vedette.node.subsystem.pubsub;
