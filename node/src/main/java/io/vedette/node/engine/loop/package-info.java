/** The event loop threads of a process; see {@link io.vedette.node.engine.loop.EventLoops}. */
package io.vedette.node.engine.loop;
