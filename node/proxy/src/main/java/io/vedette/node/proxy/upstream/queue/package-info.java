/** The commands that await a reply, and the buffers that keep them for a resend. */
package io.vedette.node.proxy.upstream.queue;
