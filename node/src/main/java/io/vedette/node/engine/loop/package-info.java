/** The event loops of a process. */
package io.vedette.node.engine.loop;
